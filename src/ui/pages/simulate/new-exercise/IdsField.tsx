/** The field for the node IDs, with a preview of how they were read and buttons that generate them. */
import type { ReactNode } from 'react';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExerciseNode } from '../../../../scenario/exercise/parseIds';
import { formatIds, orderNodes, parseIds } from '../../../../scenario/exercise/parseIds';
import { MAX_NODES } from '../../../../scenario/limits';
import { Button } from '../../../components/Button';
import { Select } from '../../../components/forms/Select';
import { generateSeed } from '../../../lib/randomSeed';
import { editDraft } from './draftStore';
import { setDraftIds } from './exerciseDraft';
import type { FieldProps } from './fieldParts';
import { ExerciseTextField } from './fieldParts';

const ORDERS = ['ascending', 'descending', 'random', 'reversed'] as const;

interface Props extends FieldProps {
  readonly isRing: boolean;
  /** True if the logs decide the election, so that the order and rank of the IDs hardly matter. */
  readonly hasGrid: boolean;
}

export function IdsField(props: Props): ReactNode {
  const { draft, values, nodes, problems, isRing, hasGrid } = props;
  const { t } = useTranslation();
  const id = useId();
  const setIds = (ids: string): void => editDraft(setDraftIds(draft, ids));
  const ring = [...nodes, ...nodes.slice(0, nodes.length > 1 ? 1 : 0)];
  const preview = [
    t(isRing ? 'exercise.previewRing' : 'exercise.preview', {
      count: nodes.length,
      ids: isRing ? ring.map((node) => node.id).join(' → ') : formatIds(nodes),
    }),
  ];
  if (!hasGrid && nodes.some((node) => !/\d$/.test(node.id))) {
    const ranked = orderNodes(nodes, 'ascending').map((node) => node.id);
    preview.push(t('exercise.previewRanks', { ids: ranked.join(' < ') }));
  }
  const hasPreview = parseIds(values.ids).ok;
  return (
    <div className="exercise__row exercise__row--ids">
      <ExerciseTextField
        label={t('exercise.ids')}
        hint={t('exercise.idsHint')}
        aria-describedby={id}
        problem={problems['ids']}
        value={values.ids}
        onChange={setIds}
      />
      <div className="stack stack--tight">
        <p id={id} className="exercise__preview">
          {hasPreview && preview.join(' ')}
        </p>
        {!hasGrid && <IdGenerator nodes={nodes} isRing={isRing} onChange={setIds} />}
      </div>
    </div>
  );
}

/** Returns 1 to `count`, or 0 to `count - 1` if the IDs include 0, in the order that the IDs have now. */
function resizeIds(nodes: readonly ExerciseNode[], count: number): string {
  const first = nodes.some(({ priority }) => priority === 0) ? 0 : 1;
  const numbered = Array.from({ length: count }, (_, at) => ({
    id: String(first + at),
    priority: first + at,
  }));
  const order = (['ascending', 'descending'] as const).find(
    (one) => formatIds(orderNodes(nodes, one)) === formatIds(nodes),
  );
  return formatIds(orderNodes(numbered, order ?? 'random', formatIds(nodes)));
}

function IdGenerator(props: {
  readonly nodes: readonly ExerciseNode[];
  readonly isRing: boolean;
  readonly onChange: (ids: string) => void;
}): ReactNode {
  const { nodes, isRing, onChange } = props;
  const { t } = useTranslation();
  const reorder = (order: (typeof ORDERS)[number]): readonly ExerciseNode[] =>
    order === 'reversed' ? nodes.toReversed() : orderNodes(nodes, order, generateSeed());
  return (
    <div className="row exercise__order" role="group" aria-label={t('exercise.order')}>
      <Select
        label={t('exercise.count')}
        hideLabel
        value={nodes.length}
        options={Array.from({ length: MAX_NODES }, (_, index) => ({
          value: index + 1,
          label: t('title.nodesCount', { count: index + 1 }),
        }))}
        onChange={(count) => onChange(resizeIds(nodes, count))}
      />
      {ORDERS.filter((order) => isRing || order !== 'reversed').map((order) => (
        <Button key={order} variant="link" onPress={() => onChange(formatIds(reorder(order)))}>
          {t(`exercise.order.${order}`)}
        </Button>
      ))}
    </div>
  );
}
