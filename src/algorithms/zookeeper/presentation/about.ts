/** The assumptions, and the differences from ZooKeeper. README.md has the details. */
import type { About } from '../../../sdk/types';
import { didStepBlockOnDisk } from '../../shared/stepPredicates';
import type { Params } from '../protocol/types';

export const about: About = {
  assumptions: [
    'ZooKeeper is available: either its only server or a majority of the ensemble is running, with disks intact.',
    'Avoiding split brain requires that clocks run at about the same rate and that no process pauses. The clocks do not need to be synchronized.',
  ],
  differences: [
    'Unless “Wait without polling” is on, a waiting candidate reads the queue three times per session timeout instead of pinging. That is how every candidate learns who leads. The recipe itself does not poll, because watches exist to avoid that.',
    'The ensemble uses ZooKeeper Fast Leader Election to elect its leader and a simple primary-backup broadcast to replicate transactions. A server accepts a reconnecting client only after applying every transaction that the ensemble leader had already proposed.',
    'After reconnecting, a candidate reads the queue again, whereas the real client would re-register its watch. If a request gets no reply within two thirds of the session timeout, the client closes the connection.',
    'Timeouts are one tenth of ZooKeeper’s usual values. Transactions are numbered consecutively across epochs, whereas ZooKeeper stores the epoch in the upper 32 bits of the zxid.',
    {
      text: 'In this simulation, a server that is waiting for its disk neither sends nor answers pings, so other nodes may suspect it. ZooKeeper writes its log on a separate thread, so a real server with a stalled disk keeps answering pings.',
      appliesTo: (step) =>
        didStepBlockOnDisk(step, (step.params as Params).pingEveryUs) &&
        ['server', 'replica'].includes(step.world.node(step.node ?? '').kind),
    },
  ],
};
