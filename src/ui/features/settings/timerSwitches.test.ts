/** Settings starts and stops the timers of an exercise, whatever their values. */
import { expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import { selectAlgorithmVariant } from '../../../engine/algorithmVariants';
import { getParamsWithDefaults } from '../../../scenario/buildRunSpec';
import { listExerciseAlgorithms } from '../../../scenario/exercise/definitions';
import type { Scenario } from '../../../scenario/types';
import { paramDraftsToValues, paramValuesToDrafts } from './paramFormValues';
import { planSettingsChange } from './planSettingsChange';
import { clearUngivenTimeouts, getSettingsFormSpec } from './timerSwitches';

/** Opens the form, clicks one switch and returns what Apply would do. */
async function toggle(scenario: Scenario, name: string) {
  const algorithm = (await loadAlgorithm(scenario.algorithm))!;
  const selected = selectAlgorithmVariant(algorithm, scenario.params);
  const current = getParamsWithDefaults(scenario, selected);
  const variant = (current['variant'] as string | undefined) ?? null;
  const specs = getSettingsFormSpec(algorithm, variant, 'textbook').params;
  const before = clearUngivenTimeouts(current, specs, scenario, selected);
  const drafts = paramValuesToDrafts(specs, before);
  const draft = drafts[name]!;
  const after = paramDraftsToValues(specs, { ...drafts, [name]: { ...draft, on: !draft.on } });
  const rest = { variant, workload: null, setup: null };
  return planSettingsChange(scenario, algorithm, { before, after, specs, ...rest });
}

const TIMEOUTS: { readonly scenario: Scenario; readonly name: string }[] = [];
for (const { id, variants } of listExerciseAlgorithms()) {
  for (const params of variants.length > 0 ? variants.map((variant) => ({ variant })) : [{}]) {
    const scenario: Scenario = { v: 2, algorithm: id, nodes: 3, timing: 'textbook', params };
    const variant = selectAlgorithmVariant((await loadAlgorithm(id))!, params);
    for (const { name } of variant.params)
      if ('starts' in (variant.textbookTiming?.timerParams?.[name] ?? {}))
        TIMEOUTS.push({ scenario, name });
  }
}

it.each(TIMEOUTS)(
  'gives $name of $scenario.algorithm its suggested value, and takes it back',
  async ({ scenario, name }) => {
    const listGiven = (one: Scenario | null): readonly string[] =>
      Object.keys(one?.params ?? {}).filter((key) => key !== 'variant');
    const on = await toggle(scenario, name);
    expect([on.live, listGiven(on.restarted)]).toEqual([null, [name]]);
    const off = await toggle(on.restarted!, name);
    expect([off.live, off.restarted?.timing, listGiven(off.restarted)]).toEqual([
      null,
      'textbook',
      [],
    ]);
  },
);

it('keeps a given timeout that equals the default when another setting changes', async () => {
  const raft: Scenario = { v: 2, algorithm: 'raft', nodes: 3, timing: 'textbook' };
  const started = (await toggle(raft, 'electionTimeoutMs')).restarted!;
  expect((await toggle(started, 'preVote')).restarted?.params).toEqual({
    ...started.params,
    preVote: true,
  });
});
