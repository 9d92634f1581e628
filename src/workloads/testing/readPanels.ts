/** Opens a workload's scenario, and reads its panels as lines of text. */
import type { RecordText, ScenarioPreset } from '../../engine/protocol';
import { fillTemplate } from '../../lib/textFormats';
import { loadProperties } from '../../properties/registry';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { createSession } from '../../session/createSession';
import { listSidePanels } from '../../measure/sidePanels';
import type { Session } from '../../session/types';

export async function openPreset(
  presets: readonly ScenarioPreset[],
  id: string,
  changes: object = {},
): Promise<Session> {
  const preset = presets.find((one) => one.id === id)!;
  const loaded = await loadScenarioDocument({ ...(preset.scenario as object), ...changes }, 'link');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  const { scenario, algorithm } = loaded.value;
  await loadProperties(algorithm.id, algorithm.workload?.id);
  return createSession(scenario, algorithm);
}

export function readPanels(run: Session): readonly string[] {
  const { en } = run.algorithm.presentation.texts;
  const read = (text: RecordText): string =>
    typeof text === 'string' ? text : fillTemplate(en[text.key]!, text.values);
  return listSidePanels(run).flatMap(({ title, details, card }) => [
    `${read(title)}: ${details.map(read).join('; ')}`,
    ...(card?.alarm ? [read(card.alarm)] : []),
    ...(card?.rows ?? []).map(({ status, name, owner, warning, value, tie }) => {
      const cells = [name, owner, warning, value].flatMap((cell) => (cell ? read(cell) : []));
      return `${status}: ${cells.join(' ')}${tie ? ', tied' : ''}`;
    }),
  ]);
}
