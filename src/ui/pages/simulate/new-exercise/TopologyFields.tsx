/** The choice of topology, and its edge list with a preview. Typing edges also defines the nodes. */
import type { ReactNode } from 'react';
import { useDeferredValue, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { Algorithm, Topology } from '../../../../engine/protocol';
import { topologyTexts } from '../../../../i18n/en/topology';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { buildRunSpec } from '../../../../scenario/buildRunSpec';
import type { ExerciseValues } from '../../../../scenario/exercise/exerciseScenario';
import { buildExerciseScenario } from '../../../../scenario/exercise/exerciseScenario';
import { formatEdges } from '../../../../scenario/exercise/parseEdges';
import { listTopologyKinds } from '../../../../scenario/validation/topologyValidation';
import { editDraft } from './draftStore';
import { setDraftEdges } from './exerciseDraft';
import type { FieldProps } from './fieldParts';
import { ExerciseTextField, ChoiceField, FieldProblem } from './fieldParts';
import { GraphPreview } from './GraphPreview';

registerUiTranslations(topologyTexts);

/** Returns the graph on which the exercise would run. Null for a full mesh or invalid input. */
function buildGraph(values: ExerciseValues, algorithm: Algorithm): Topology | null {
  // A mistake in another field should not hide the graph.
  const built = buildExerciseScenario(
    { ...values, leader: '', down: '', starters: 'all' },
    algorithm,
  );
  return built.ok ? buildRunSpec(built.scenario, algorithm).topology : null;
}

export function TopologyFields(props: FieldProps & { readonly algorithm: Algorithm }): ReactNode {
  const { draft, values, problems, algorithm } = props;
  const { t } = useTranslation();
  const graph = useMemo(() => buildGraph(values, algorithm), [values, algorithm]);
  // Laying out a large graph must not delay typing.
  const previewed = useDeferredValue(graph);
  const preview = useMemo(() => previewed && <GraphPreview topology={previewed} />, [previewed]);
  const fallback = algorithm.topology?.default;
  const choice = values.topology || (fallback && 'kind' in fallback ? fallback.kind : 'mesh');
  const isEdgeList = choice === 'edges';
  const edges = isEdgeList ? values.edges : formatEdges(graph?.edges ?? []);
  const choices = [...listTopologyKinds(algorithm), 'edges' as const];
  return (
    <>
      <ChoiceField
        label={t('topology.title')}
        options={choices.map((value) => ({ value, label: t(`topology.${value}`) }))}
        value={choice}
        onChange={(topology) =>
          editDraft(
            topology === 'edges'
              ? setDraftEdges(draft, draft.edges ?? edges)
              : { ...draft, topology },
          )
        }
      />
      <FieldProblem field="topology" problems={problems} />
      <div className="exercise__row exercise__row--graph" data-above-ids={!isEdgeList}>
        <ExerciseTextField
          multiline
          label={t('exercise.edges')}
          hint={t('exercise.edgesHint')}
          problem={problems['edges'] ?? (isEdgeList ? problems['ids'] : undefined)}
          value={edges}
          onChange={(text) => editDraft(setDraftEdges(draft, text))}
        />
        {preview}
      </div>
    </>
  );
}
