/** Names the variant that an exercise's answer belongs to, and solves the exercise with the others. */
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { getNamedVariant, listVariantOptions } from '../../../../scenario/exercise/definitions';
import { switchExerciseVariant } from '../../../../scenario/exercise/editExercise';
import { acceptsInitialState } from '../../../../scenario/exercise/exerciseScenario';
import type { Scenario } from '../../../../scenario/types';
import type { ExerciseAnswer } from '../../../../session/exercises/exerciseAnswer';
import {
  describeNamesakeAnswers,
  listNamesakeAnswers,
} from '../../../../session/exercises/namesakes';
import { Select } from '../../../components/forms/Select';
import { reviseExercise } from '../../../state/actions/exerciseActions';
import type { App } from '../../../state/context/appContext';
import { useApp } from '../../../state/context/appContext';
import { exerciseRequestStore } from '../../../state/stores/exerciseRequestStore';
import { pageStore } from '../../../state/stores/globalUiStore';

/** If the exercise does not fit the variant, the form opens and says why. */
async function switchVariant(app: App, variant: string): Promise<void> {
  const { algorithm } = app.session;
  const { scenario } = app.runAccess.content(false);
  const switched = switchExerciseVariant(scenario, algorithm, variant);
  if (switched !== null) return reviseExercise(app, switched);
  exerciseRequestStore.setState({
    request: { exercise: { scenario, algorithm }, algorithm: scenario.algorithm, variant },
  });
  pageStore.setState({ dialog: 'editExercise' });
}

export function NamesakeAnswers({ answer }: { readonly answer: ExerciseAnswer }): ReactNode {
  const { session } = useApp();
  const { algorithm } = session;
  const document = JSON.stringify(session.toScenario());
  const others = useMemo(
    () => listNamesakeAnswers(JSON.parse(document) as Scenario, algorithm),
    [document, algorithm],
  );
  const text = describeNamesakeAnswers(session.scenario, answer, others);
  return text !== '' && <p className="exercise-answer__namesakes">{text}</p>;
}

export function VariantSelect({ isDisabled }: { readonly isDisabled: boolean }): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const { scenario } = app.session;
  // A variant without crashed nodes, for example, would answer another question.
  const options = listVariantOptions(scenario.algorithm).filter(({ value }) =>
    acceptsInitialState(scenario, value),
  );
  if (options.length < 2) return null;
  return (
    <Select
      label={t('exerciseAnswer.variant')}
      isDisabled={isDisabled}
      value={getNamedVariant(scenario) ?? options[0]?.value}
      options={options}
      onChange={(variant) => void switchVariant(app, variant)}
    />
  );
}
