/** Test helpers that build buggy versions of Bully and list the property violations in a run. */
import { algorithm as bully } from '../../index';
import { layer } from '../singleNodeHarness';
import type { TestRun } from '../runScenario';
import type { Context, MessageContext, State } from '../../protocol/types';
import type { Algorithm, ProtocolLayer } from '../../../../engine/protocol';
import type { Scenario } from '../../../../scenario/types';

export const BASE_SCENARIO = { v: 2, algorithm: 'bully', nodes: 5, seed: '1' } as const;

/** Returns Bully with some members of its protocol layer replaced. */
export function createMutant(change: Partial<ProtocolLayer>): Algorithm {
  const mutated = { ...(layer as ProtocolLayer), ...change };
  return { ...bully, kinds: { replica: { parts: { bully: mutated }, order: ['bully'] } } };
}

/** Returns Bully with the given message and timeout handlers replaced. */
export function createMutantWithHandlers(
  on: ProtocolLayer['on'],
  timeouts: ProtocolLayer['timeouts'] = {},
): Algorithm {
  const { on: defaultHandlers, timeouts: defaultTimeouts } = layer as ProtocolLayer;
  return createMutant({
    on: { ...defaultHandlers, ...on },
    timeouts: { ...defaultTimeouts, ...timeouts },
  });
}

/**
 * Returns Bully with different timer durations in its ELECTION, OK and ping timeout handlers. If
 * `change` returns null, the timer is not set.
 */
export function createMutantWithTimers(
  change: (name: string, us: number) => number | null,
): Algorithm {
  const overrideTimers = <C extends Context>(ctx: C): C => {
    const setTimer: Context['setTimer'] = (name, us, key) => {
      const changed = change(name, us);
      if (changed !== null) ctx.setTimer(name, changed, key);
    };
    return Object.create(ctx, { setTimer: { value: setTimer } }) as C;
  };
  const { on, timeouts } = layer;
  return createMutantWithHandlers(
    {
      ELECTION: (s: State, m: object, ctx: MessageContext) =>
        on.ELECTION(s, m, overrideTimers(ctx)),
      OK: (s: State, m: object, ctx: MessageContext) => on.OK(s, m, overrideTimers(ctx)),
    },
    {
      pingWait: (s: State, ctx: Context) => timeouts.pingWait(s, overrideTimers(ctx), ''),
    },
  );
}

/** Five nodes follow n5, which then crashes. */
export const LEADER_CRASH_SCENARIO: Scenario = {
  ...BASE_SCENARIO,
  initial: { leader: 'n5' },
  commands: [{ atMs: 300, do: 'crash', node: 'n5' }],
};

/** Returns the ID and verdict of each violated property, such as `B1 bug`. */
export function listViolations(run: TestRun): readonly string[] {
  return run
    .findings()
    .filter((finding) => finding.breach !== null)
    .map((finding) => `${finding.id} ${finding.verdict}`);
}
