/** The assumptions, and the differences from ZooKeeper. README.md has the details. */
import type { About } from '../../../sdk/types';
import { didStepBlockOnDisk } from '../../shared/stepPredicates';
import type { Params } from '../protocol/types';

export const about: About = {
  assumptions: [
    'Safety does not depend on timing. Servers may crash and restart, connections may break, and messages may be delayed, as long as data on disk survives.',
    'Liveness requires that a majority of the servers are up and can reach each other, and that message delays are much shorter than the timeouts.',
  ],
  differences: [
    'If the leader does not have a follower’s last transaction, it sends its entire log, whereas ZooKeeper can truncate the follower’s log instead. The transactions are carried in the NEWLEADER message itself.',
    'CLOSE represents a closed or refused connection. A gap in the sequence of received messages represents a broken connection.',
    'A tick is 200 ms instead of 2 s, so followers time out on a silent leader after 1 s instead of 10 s. Pings also report how much of the log has been stored or committed.',
    'Observers, weighted and hierarchical quorums, sessions, snapshots and reconfiguration are not modeled. Followers do not forward requests, and reads go through the log.',
    {
      text: 'In this simulation, a server that is waiting for its disk neither sends nor answers pings, so other servers may suspect it. ZooKeeper writes its log on a separate thread, so a real server with a stalled disk keeps answering pings.',
      appliesTo: (step) =>
        didStepBlockOnDisk(step, (step.params as Params).pingEveryUs) &&
        step.world.node(step.node ?? '').kind === 'replica',
    },
  ],
};
