/** Test helpers that build buggy versions of Bully and list the property violations in a run. */
import { algorithm as bully } from '../../index';
import { bully as part } from '../../protocol/layer';
import type { Played } from '../runs';
import type { BullyContext, BullyMessageContext, BullyState } from '../../protocol/types';
import type { Algorithm, Part } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';

export const base = { v: 2, algorithm: 'bully', nodes: 5, seed: '1' } as const;

/** Returns Bully with some members of its protocol layer replaced. */
export function mutant(change: Partial<Part>): Algorithm {
  const mutated = { ...(part as Part), ...change };
  return { ...bully, kinds: { replica: { parts: { bully: mutated }, order: ['bully'] } } };
}

/** Returns Bully with the given message and timeout handlers replaced. */
export function withHandlers(on: Part['on'], timeouts: Part['timeouts'] = {}): Algorithm {
  const { on: usual, timeouts: usualTimeouts } = part as Part;
  return mutant({ on: { ...usual, ...on }, timeouts: { ...usualTimeouts, ...timeouts } });
}

/**
 * Returns Bully with different timer durations in its ELECTION, OK and ping timeout handlers. If
 * `change` returns null, the timer is not set.
 */
export function withTimers(change: (name: string, us: number) => number | null): Algorithm {
  const masked = <C extends BullyContext>(ctx: C): C => {
    const setTimer: BullyContext['setTimer'] = (name, us, key) => {
      const changed = change(name, us);
      if (changed !== null) ctx.setTimer(name, changed, key);
    };
    return Object.create(ctx, { setTimer: { value: setTimer } }) as C;
  };
  const { on, timeouts } = part;
  return withHandlers(
    {
      ELECTION: (s: BullyState, m: object, ctx: BullyMessageContext) =>
        on.ELECTION(s, m, masked(ctx)),
      OK: (s: BullyState, m: object, ctx: BullyMessageContext) => on.OK(s, m, masked(ctx)),
    },
    { pingWait: (s: BullyState, ctx: BullyContext) => timeouts.pingWait(s, masked(ctx), '') },
  );
}

/** Five nodes follow n5, which then crashes. */
export const crashHighest: Scenario = {
  ...base,
  initial: { leader: 'n5' },
  commands: [{ atMs: 300, do: 'crash', node: 'n5' }],
};

/** Returns the ID and verdict of each violated property, such as `B1 bug`. */
export function broken(run: Played): readonly string[] {
  return run
    .findings()
    .filter((finding) => finding.breach !== null)
    .map((finding) => `${finding.id} ${finding.verdict}`);
}
