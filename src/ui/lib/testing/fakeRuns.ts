/** Minimal fake runs for unit tests of UI modules. Only the fields that tests use are filled in. */
import type {
  CommandAction,
  Fact,
  Leadership,
  NodeId,
  NodeView,
  WorldView,
} from '../../../engine/protocol';
import type { CommandRecord, Election, RunView } from '../../../session/types';

export interface FakeNode {
  readonly up?: boolean;
  readonly paused?: boolean;
  readonly leader?: NodeId | null;
  readonly attempt?: number | null;
}

/**
 * Creates a fake cluster state with electable nodes n1 to nN. `cut` lists the directed links that
 * are down, such as `n1>n2`.
 */
export function createFakeWorld(
  nodes: readonly FakeNode[],
  leaderships: readonly Leadership[] = [],
  cut: readonly string[] = [],
  us = 0,
): WorldView {
  const candidates = nodes.map((_, index) => `n${index + 1}`);
  const linked = (from: NodeId, to: NodeId): boolean => !cut.includes(`${from}>${to}`);
  const groups: NodeId[][] = [];
  for (const id of candidates) {
    const group = groups.find((one) => one.every((m) => linked(m, id) && linked(id, m)));
    if (group) group.push(id);
    else groups.push([id]);
  }
  return {
    us,
    events: 0,
    ids: candidates,
    candidates,
    node: (id: NodeId) => {
      const fake = nodes[candidates.indexOf(id)]!;
      return {
        id,
        up: fake.up ?? true,
        paused: fake.paused ?? false,
        belief: { leader: fake.leader ?? null, attempt: fake.attempt ?? null },
      } as unknown as NodeView;
    },
    linked,
    groups,
    leaderships,
    params: {},
  } as unknown as WorldView;
}

/** Creates a fake run that has been simulated and played up to the time of `world`. */
export function createFakeRun(world: WorldView, overrides: Partial<RunView> = {}): RunView {
  const playhead = { event: 100, us: world.us };
  return {
    world,
    playhead,
    frontier: playhead,
    facts: [] as readonly Fact[],
    leadershipPeriods: [],
    elections: [] as readonly Election[],
    selfBeliefs: [],
    statusChanges: [],
    commands: [],
    revision: 0,
    ended: null,
    algorithm: {
      id: 'toy',
      leadershipRule: 'majority',
      candidates: 'node',
      kinds: {},
      presentation: {},
    },
    ...overrides,
  } as unknown as RunView;
}

/** Creates the record of a user command that took effect at `us`. */
export function createUserCommandRecord(command: CommandAction, us: number): CommandRecord {
  return {
    index: 0,
    command: { ...command, atMs: us / 1000, origin: 'hand' },
    us,
    origin: 'hand',
    outcome: { event: 1, us, targets: [], effect: 'done', why: '' },
  };
}
