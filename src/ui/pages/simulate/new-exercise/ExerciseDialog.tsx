/** The "New exercise" form, which turns a textbook question into an ordinary scenario. */
import type { ReactNode } from 'react';
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Algorithm } from '../../../../engine/protocol';
import { groupAlgorithms } from '../../../../scenario/library/algorithmCatalog';
import { exerciseFormTexts } from '../../../../i18n/en/simulate/exerciseForm';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import {
  findExerciseDefinition,
  getVariantPresentation,
  listExerciseEntries,
} from '../../../../scenario/exercise/definitions';
import { describeArrivalOrder } from '../../../../scenario/exercise/describeArrivalOrder';
import { applyExerciseEdit } from '../../../../scenario/exercise/editExercise';
import type {
  ExerciseProblems,
  ExerciseResult,
} from '../../../../scenario/exercise/exerciseScenario';
import { buildExerciseScenario } from '../../../../scenario/exercise/exerciseScenario';
import { listEmptyTwistFields } from '../../../../scenario/exercise/twists';
import { findInitialLogsWarning } from '../../../../scenario/validation/initialLogsWarning';
import { Button } from '../../../components/Button';
import { Select } from '../../../components/forms/Select';
import { closeDialogAndFocusCaption } from '../../../state/actions/closeDialog';
import { useMainApp } from '../../../state/context/currentMode';
import { loadAlgorithmWithProperties } from '../../../state/persistence/loadAlgorithm';
import { exerciseRequestStore } from '../../../state/stores/exerciseRequestStore';
import {
  clearDraft,
  draftStore,
  editDraft,
  markDraftSubmitted,
  restoreReplacedDraft,
  startDraftFromRequest,
  startDraftFromRun,
} from './draftStore';
import type { ExerciseDraft } from './exerciseDraft';
import { NODE_FIELDS, listNamedNodes, resolveDraft, setDraftAlgorithm } from './exerciseDraft';
import type { FieldProps } from './fieldParts';
import { ChoiceField, FieldProblem } from './fieldParts';
import { findRunProblems } from './findRunProblems';
import { IdsField } from './IdsField';
import { KeptNameWarning } from './KeptNameWarning';
import { KeptPartsField } from './KeptPartsField';
import { NodeListField } from './NodeListField';
import type { ExerciseStart } from './openExercise';
import { openExercise } from './openExercise';
import { GRID_KINDS, ServerGrid } from './ServerGrid';
import { TopologyFields } from './TopologyFields';
import { TwistFields } from './TwistFields';
import { VariantField } from './VariantField';
import { useAsyncValue } from '../../../lib/useAsyncValue';
import './exerciseDialog.css';

registerUiTranslations(exerciseFormTexts);

/** Problems appear after a pause in typing, so that "0-" on the way to "0-7" is not an error. */
const PROBLEM_DELAY_MS = 900;
/** A grid with longer logs needs the form's whole width. */
const MAX_NARROW_LOG_ENTRIES = 7;
const ACTIONS = ['start', 'answer', 'slides'] as const;
const ACTION_LABELS = {
  start: 'exercise.start',
  answer: 'exercise.showAnswer',
  slides: 'exercise.makeSlides',
} as const;
const TIMINGS = ['textbook', 'realistic'] as const;

/** Returns null while the algorithm loads, and if loading failed. */
function useAlgorithm(id: string): Algorithm | null {
  // Submitting loads the algorithm again, and reports a failure.
  return useAsyncValue(useCallback(() => loadAlgorithmWithProperties(id).catch(() => null), [id]));
}

function buildScenario(draft: ExerciseDraft, algorithm: Algorithm): ExerciseResult {
  const { values } = resolveDraft(draft);
  const { exercise } = draftStore.getState();
  return exercise === null
    ? buildExerciseScenario(values, algorithm)
    : applyExerciseEdit(exercise, values, draft.dropped ?? [], algorithm);
}

export function ExerciseDialog(): ReactNode {
  const { t } = useTranslation();
  const app = useMainApp();
  const [request] = useState(() => exerciseRequestStore.getState().request);
  const isOfRun = request?.isOfRun;
  const main = request?.isForSlides ? 'slides' : 'start';
  useLayoutEffect(
    () => startDraftFromRun(app.runAccess.content(false).scenario, app.session.algorithm),
    [app],
  );
  useLayoutEffect(startDraftFromRequest, []);
  const { draft, replaced, isRunUnsupported } = useStore(draftStore);
  const algorithm = useAlgorithm(draft.algorithm);
  const form = useRef<HTMLFormElement>(null);
  const isLoaded = algorithm !== null;
  // The algorithm and the nodes are chosen already, and what is left to choose lies below them.
  useEffect(() => {
    if (isOfRun && isLoaded && draftStore.getState().draft.ids !== undefined)
      form.current?.querySelector('.exercise__twists')?.scrollIntoView({ block: 'nearest' });
  }, [isOfRun, isLoaded]);
  const [hasLoadFailed, setLoadFailed] = useState(false);
  const [checked, setChecked] = useState(draft);
  useEffect(() => {
    const timer = setTimeout(() => setChecked(draft), PROBLEM_DELAY_MS);
    return () => clearTimeout(timer);
  }, [draft]);
  const [refused, setRefused] = useState<{ draft: ExerciseDraft; problems: ExerciseProblems }>();
  const problems = useMemo(() => {
    if (refused?.draft === draft) return refused.problems;
    if (algorithm === null || checked.algorithm !== draft.algorithm) return {};
    const [before, now] = [checked, draft].map((one) => buildScenario(one, algorithm));
    if (before?.ok !== false || now?.ok !== false) return {};
    // A new row is not wrong just because it has not been filled in yet.
    const unfilled = listEmptyTwistFields(resolveDraft(draft).values.twists);
    // A problem disappears as soon as it is fixed.
    return Object.fromEntries(
      Object.entries(before.problems).filter(
        ([field]) => field in now.problems && !unfilled.includes(field),
      ),
    );
  }, [algorithm, checked, draft, refused]);
  const logsWarning = useMemo(() => {
    if (algorithm?.id !== checked.algorithm) return null;
    const built = buildScenario(checked, algorithm);
    return built.ok ? findInitialLogsWarning(built.scenario, algorithm) : null;
  }, [algorithm, checked]);

  const submit = async (at: ExerciseStart): Promise<void> => {
    const loaded =
      algorithm ?? (await loadAlgorithmWithProperties(draft.algorithm).catch(() => null));
    setLoadFailed(loaded === null);
    if (loaded === null) return;
    const built = buildScenario(draft, loaded);
    const found = built.ok
      ? findRunProblems(built.scenario, loaded, resolveDraft(draft).values.twists, t)
      : built.problems;
    if (!built.ok || Object.keys(found).length > 0) {
      flushSync(() => {
        setChecked(draft);
        setRefused({ draft, problems: found });
      });
      form.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus();
      return;
    }
    markDraftSubmitted(built.scenario, loaded);
    closeDialogAndFocusCaption();
    await openExercise(app, built.scenario, at);
  };

  const resolved = useMemo(() => resolveDraft(draft), [draft]);
  const field: FieldProps = { ...resolved, draft, problems };
  const { fields } = field.definition;
  const presentation = algorithm && getVariantPresentation(algorithm, draft.variant);
  const hasTopology = fields.includes('topology');
  const arrivalOrder =
    draft.timing === 'textbook'
      ? describeArrivalOrder(
          field.definition,
          field.nodes.map(({ id }) => id),
          listNamedNodes(field.values.starters, field.nodes),
        )
      : null;
  const hasGrid = GRID_KINDS.some((kind) => fields.includes(kind));
  const hasNarrowGrid =
    hasGrid && draft.rows.every(({ logs }) => logs.length <= MAX_NARROW_LOG_ENTRIES);
  return (
    <form
      ref={form}
      className="column exercise"
      onSubmit={(event) => {
        event.preventDefault();
        void submit(main);
      }}
    >
      <p className="note">{t('exercise.intro')}</p>
      {isRunUnsupported && <p className="note">{t('exercise.unsupported')}</p>}
      {replaced !== null && (
        <Button variant="outlined" className="exercise__restore" onPress={restoreReplacedDraft}>
          {t('exercise.restore')}
        </Button>
      )}
      <AlgorithmFields {...field} />
      {hasTopology && algorithm && <TopologyFields {...field} algorithm={algorithm} />}
      {!(hasTopology && draft.topology === 'edges') && (
        <IdsField {...field} isRing={presentation?.layout === 'ring'} hasGrid={hasGrid} />
      )}
      <div
        className="exercise__servers"
        data-narrow-grid={hasNarrowGrid}
        data-capacities={fields.includes('capacities')}
      >
        {hasGrid && <ServerGrid {...field} unit={presentation?.logs?.unit ?? 'term'} />}
        {logsWarning !== null && (
          <p className="callout" role="alert">
            {logsWarning}
          </p>
        )}
        <div className="stack exercise__node-lists">
          {NODE_FIELDS.map((name) =>
            fields.includes(name) ? (
              <NodeListField key={name} {...field} field={name} />
            ) : (
              <FieldProblem key={name} field={name} problems={problems} />
            ),
          )}
        </div>
      </div>
      <TwistFields {...field} algorithm={algorithm} />
      <KeptPartsField {...field} />
      <ChoiceField
        label={t('exercise.timing')}
        options={TIMINGS.map((value) => ({ value, label: t(`exercise.timing.${value}`) }))}
        value={draft.timing}
        hint={[t(`exercise.timingHint.${draft.timing}`), arrivalOrder].join(' ').trim()}
        onChange={(timing) => editDraft({ ...draft, timing })}
      />
      <FieldProblem field="timing" problems={problems} />
      <ConventionFields {...field} />
      <div className="row exercise__actions">
        <KeptNameWarning {...field} />
        {hasLoadFailed && (
          <p className="error-text exercise__problem" role="alert">
            {t('exercise.loadFailed')}
          </p>
        )}
        <Button submits variant="primary">
          {t(ACTION_LABELS[main])}
        </Button>
        {ACTIONS.filter((one) => one !== main).map((one) => (
          <Button key={one} variant="outlined" onPress={() => void submit(one)}>
            {t(ACTION_LABELS[one])}
          </Button>
        ))}
        <Button className="exercise__reset" onPress={clearDraft}>
          {t('exercise.reset')}
        </Button>
      </div>
    </form>
  );
}

function AlgorithmFields(field: FieldProps): ReactNode {
  const { draft } = field;
  const { t } = useTranslation();
  const { algorithmHint } = findExerciseDefinition(draft.algorithm, draft.variant) ?? {};
  return (
    <>
      <ChoiceField
        label={t('exercise.algorithm')}
        options={groupAlgorithms(listExerciseEntries()).flatMap((group) =>
          group.algorithms.map((one) => ({
            value: one.algorithm,
            label: one.name,
            group: group.name,
          })),
        )}
        value={draft.algorithm}
        {...(algorithmHint !== undefined && { hint: algorithmHint })}
        onChange={(algorithm) => editDraft(setDraftAlgorithm(draft, algorithm))}
      />
      <VariantField {...field} />
    </>
  );
}

function ConventionFields({ draft, definition, values }: FieldProps): ReactNode {
  const { t } = useTranslation();
  const conventions = definition.conventions
    .filter(({ options }) => options.length > 1)
    // Only the answer under textbook timing uses the counting conventions.
    .filter(({ storedIn }) => storedIn === 'params' || draft.timing === 'textbook')
    .map((one) => {
      const index = one.options.findIndex(({ value }) => value === values.conventions[one.id]);
      return { ...one, selected: Math.max(0, index) };
    });
  if (conventions.length === 0) return null;
  const count = conventions.filter(
    ({ options, selected, recommended = options[0]?.value }) =>
      options[selected]?.value !== recommended,
  ).length;
  return (
    <details className="disclosure exercise__conventions">
      <summary>
        {count === 0 ? t('exercise.conventions') : t('exercise.conventionsChanged', { count })}
      </summary>
      {conventions.map(({ id, label, options, selected }) => (
        <Select
          key={id}
          label={label}
          layout="row"
          value={options[selected]?.value}
          options={options}
          onChange={(value) =>
            editDraft({ ...draft, conventions: { ...draft.conventions, [id]: value } })
          }
        />
      ))}
    </details>
  );
}
