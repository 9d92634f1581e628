/** Creates generic library scenarios for an algorithm that defines none of its own. */
import type { Algorithm, Json, ScenarioPreset } from '../../engine/protocol';

export function createDefaultScenarios({
  id,
  presentation,
  params,
  resolveParams,
  topology,
  recovers,
}: Algorithm): readonly ScenarioPreset[] {
  const defaults = Object.fromEntries(params.map((param) => [param.name, param.default]));
  /**
   * Each phase of the scenario lasts four failure detection times, which is long enough for an
   * election.
   */
  const phaseMs = Math.ceil((4 * presentation.periods(resolveParams(defaults)).detectionUs) / 1000);
  const isGraph = topology?.default !== undefined;
  const create = (
    name: string,
    title: string,
    watch: string,
    commands: readonly Json[],
  ): ScenarioPreset => ({
    id: name,
    title,
    watch,
    scenario: {
      v: 2,
      name: title,
      algorithm: id,
      nodes: isGraph ? 8 : 5,
      commands,
      untilMs: (commands.length + 3) * phaseMs,
    },
  });
  const election = create(
    'election',
    'First election',
    `${isGraph ? 'Eight' : 'Five'} nodes start without a leader.`,
    [],
  );
  // Such an algorithm has terminated long before a later fault, and would not react to it.
  if (isGraph && recovers === false) {
    return [
      election,
      create(
        'early-crash',
        'Crash during the election',
        'A node crashes before the election ends.',
        [{ atMs: 1, do: 'crash', node: 'any' }],
      ),
    ];
  }
  return [
    election,
    create('leader-crash', 'Leader crash', 'The leader crashes and restarts later.', [
      { atMs: phaseMs, do: 'crash', node: 'leader' },
      { atMs: 2 * phaseMs, do: 'restart', node: 'crashed' },
    ]),
    create('partition', 'Isolated leader', 'A partition isolates the leader and heals later.', [
      { atMs: phaseMs, do: 'partition', groups: [['leader'], ['rest']] },
      { atMs: 2 * phaseMs, do: 'heal' },
    ]),
  ];
}
