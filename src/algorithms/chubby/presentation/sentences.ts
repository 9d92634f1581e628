/**
 * One sentence for each rule that is worth one: what came, what the node made of it, and why. Every value
 * is read from the step; the words are in `texts.ts`.
 */
import type { Face, Phrase, Step } from '../../../engine/protocol';
import { majority } from '../../shared/quorum';
import { computeBackoff } from '../protocol/client';
import type { ChubbyParams, ClientState, ReplicaState } from '../protocol/types';

type Values = { [name: string]: string | number };

interface Seen {
  readonly step: Step;
  readonly params: ChubbyParams;
  readonly message: { readonly [field: string]: unknown };
}

type Tell<S> = (seen: Seen, before: S, after: S) => Values | null;

const ms = (us: number): number => Math.round(us) / 1000;

/** A sentence by its key; who it is about and who sent the message are always at hand. */
function say<S>(key: string, tell: Tell<S>): (step: Step) => Phrase | null {
  return (step) => {
    const { node, before, after, from, message } = step;
    if (node === null || before === null || after === null) return null;
    const params = step.params as ChubbyParams;
    const seen: Seen = { step, params, message: message ?? {} };
    const values = tell(seen, before as unknown as S, after as unknown as S);
    return values === null ? null : { key, values: { node, from: from ?? '', ...values } };
  };
}

const onReplica = (key: string, tell: Tell<ReplicaState> = () => ({})) =>
  say<ReplicaState>(key, tell);
const onClient = (key: string, tell: Tell<ClientState> = () => ({})) => say<ClientState>(key, tell);

const count = ({ step }: Seen): number => step.world.candidates.length;
const needed = (seen: Seen): Values => ({ needed: majority(count(seen)), count: count(seen) });

const taken = onReplica('say.taken');
const tooOld = onReplica('say.tooOld');
const loses = onClient('say.client.lost');
const releases = onClient('say.client.releases');

/** By rule: what it says. */
export const sentences: Face['sentences'] = {
  ST1: onReplica('say.starts'),
  ST2: onReplica('say.restarts', ({ params }) => ({ leaseMs: ms(params.leaseUs) })),
  ST3: onReplica('say.waited'),
  ST4: onReplica('say.seated', (_seen, _before, { master }) => ({ master: master ?? '' })),
  EL1: onReplica('say.stands', (seen, _before, { ballot }) => ({ ballot, ...needed(seen) })),
  VR1: onReplica('say.refuses'),
  VR2: onReplica('say.promises', ({ params }) => ({ leaseMs: ms(params.leaseUs) })),
  VO1: onReplica('say.counts', (seen, _before, { votes }) => ({
    ...{ votes: votes.filter(({ granted }) => granted).length },
    ...needed(seen),
  })),
  VO2: onReplica('say.refused'),
  VO3: onReplica('say.wins'),
  PR1: onReplica('say.promiseOver'),
  RN1: onReplica('say.renews'),
  RN2: onReplica('say.follows', ({ params }) => ({ leaseMs: ms(params.leaseUs) })),
  RN3: onReplica('say.extended'),
  RN4: onReplica('say.cannotWrite'),
  LE1: onReplica('say.leaseOver'),
  WR2: onReplica('say.stores'),
  WR4: onReplica('say.written'),
  TK1: onReplica('say.newEpoch', (_seen, _before, { stable }) => ({
    epoch: stable.database.epoch,
  })),
  TK2: onReplica('say.takesOver', (_seen, _before, { stable }) => ({
    epoch: stable.database.epoch,
  })),
  TK3: onReplica('say.serves', (_seen, _before, { stable }) => ({ epoch: stable.database.epoch })),
  SE1: onReplica('say.names', (_seen, _before, { master }) => ({ master: master ?? 'unknown' })),
  SE2: onReplica('say.notMaster'),
  SE3: onReplica('say.keepsForLater'),
  SE4: onReplica('say.unknownSession'),
  SE5: onReplica('say.wrongEpoch', ({ message: { epoch: old } }, _before, { stable }) =>
    // A KeepAlive that waited for the new epoch is refused in the step of another message.
    typeof old === 'number' ? { old, epoch: stable.database.epoch } : null,
  ),
  SE6: onReplica('say.holds'),
  SE7: onReplica('say.answers', ({ params }) => ({ leaseMs: ms(params.sessionLeaseUs) })),
  SE8: onReplica('say.opens'),
  SE9: onReplica('say.ends'),
  LK1: onReplica('say.grants'),
  LK2: (step) => (step.message?.type === 'SET_CONTENTS' ? tooOld(step) : taken(step)),
  LK3: onReplica('say.accepts'),
  LK5: onReplica('say.freed'),
  LK6: onReplica('say.delays', ({ params }) => ({ delayMs: ms(params.lockDelayUs) })),
  LK7: onReplica('say.delayOver'),
  CS0: onClient('say.client.starts'),
  CS1: onClient('say.client.asks', ({ step }) => ({ to: askedIn(step) })),
  CS2: onClient('say.client.finds', (_seen, _before, { master, session }) => ({
    master: master ?? '',
    call: session === null ? 'open a session' : 'extend the session',
  })),
  CS3: onClient('say.client.noMaster', ({ step }, _before, { asked }) => ({
    to: step.world.candidates[asked % step.world.candidates.length] ?? '',
  })),
  CS4: onClient('say.client.opened'),
  CS5: onClient('say.client.extended'),
  CS6: onClient('say.client.jeopardy', ({ params }) => ({ graceMs: ms(params.graceUs) })),
  CS7: onClient('say.client.safe'),
  CS8: onClient('say.client.expired', ({ params }) => ({ graceMs: ms(params.graceUs) })),
  CS9: onClient('say.client.told'),
  CS10: onClient('say.client.epoch', (_seen, _before, { epoch }) => ({ epoch })),
  CS11: onClient('say.client.backsOff', ({ params }, before) => ({
    waitMs: ms(computeBackoff(before, params)),
  })),
  CL2: onClient('say.client.locked'),
  CL4: (step) => (step.event.kind === 'act' ? releases(step) : loses(step)),
};

/** Whom a client asked in this step. */
function askedIn({ effects }: Step): string {
  for (const effect of effects) {
    if (effect.do === 'send' && effect.message.type === 'WHO_IS_MASTER') return effect.to;
  }
  return '';
}
