/** The parts of an edit that only a topology or an exercise needs, so that they load lazily. */
import { loadAlgorithm } from '../../../algorithms/registry';
import { topologyTexts } from '../../../i18n/en/topology';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { findExerciseDefinition } from '../../../scenario/exercise/definitions';
import { openExerciseForEditing } from '../../../scenario/exercise/editExercise';
import type { Scenario } from '../../../scenario/types';
import { exerciseRequestStore } from '../stores/exerciseRequestStore';
import { pageStore } from '../stores/globalUiStore';
import type { Notice } from '../stores/noticeStore';
import { showNotice } from '../stores/noticeStore';
import { fitTopology } from './fitTopology';

registerUiTranslations(topologyTexts);

/** Offers the exercise in the form, with `algorithm` selected. Null if the form cannot express it. */
async function createReuseAction(exercise: Scenario, algorithm: string): Promise<Notice['way']> {
  const own = await loadAlgorithm(exercise.algorithm);
  if (own === null || findExerciseDefinition(algorithm, null) === null) return null;
  if (openExerciseForEditing(exercise, own) === null) return null;
  return {
    key: 'notice.reuseExercise',
    go: () => {
      exerciseRequestStore.setState({
        request: { exercise: { scenario: exercise, algorithm: own }, algorithm },
      });
      pageStore.setState({ dialog: 'exercise' });
    },
  };
}

export async function reportEndOfExercise(before: Scenario, after: Scenario): Promise<void> {
  if (before.timing !== 'textbook' || after.timing === 'textbook') return;
  const way = await createReuseAction(before, after.algorithm);
  showNotice({ key: 'notice.leftExercise', values: {}, tone: 'info', way });
}

export async function finishScenarioEdit(before: Scenario, edited: Scenario): Promise<Scenario> {
  const after = edited.topology ? await fitTopology(before, edited) : edited;
  await reportEndOfExercise(before, after);
  return after;
}
