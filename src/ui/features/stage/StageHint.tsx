/** One line on the cluster view that says what the current gesture or key will do. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp, useGuide } from '../../state/context/appContext';
import { suggestionStore } from '../../state/stores/completedSuggestionsStore';
import type { StageHandles } from './useStageRendering';

/** More nodes than this are counted instead of named. */
const MAX_NAMED_NODES = 5;

export function StageHint({ sceneStore }: Pick<StageHandles, 'sceneStore'>): ReactNode {
  const { t } = useTranslation();
  const { stores, mode } = useApp();
  const { hovered, moving } = useStore(stores.tool);
  const group = useStore(stores.selection, (state) => state.partitionGroup);
  const stroke = useStore(sceneStore, ({ scene }) => scene?.stroke);
  const isPartitioned = useStore(sceneStore, ({ scene }) =>
    Boolean(scene?.partitionGap ?? scene?.partitionBorder.length),
  );
  // A declared layout has headings or panels where a disc leaves room for the invitation.
  const isCornerTaken = useStore(sceneStore, ({ scene }) => Boolean(scene?.figures));
  const isZoomed = useStore(stores.view, ({ zoom }) => zoom !== null);
  const isPresenting = useGuide(({ isProjected }) => isProjected);
  const hasSwiped = useStore(suggestionStore, ({ done }) => done.includes('swipe'));
  const formatNodes = (ids: readonly string[]): string =>
    ids.length > MAX_NAMED_NODES ? t('stage.cut.many', { count: ids.length }) : ids.join(', ');
  const getKeyboardHint = (): string | null => {
    if (moving !== null) return t('stage.moving', { node: moving });
    return group.length > 0 ? t('stage.cut.group', { nodes: formatNodes(group) }) : null;
  };
  const getPointerHint = (): string | null => {
    if (stroke?.groups) return t('stage.cut.nodes', { nodes: formatNodes(stroke.separated) });
    if (stroke?.pairs.length) return t('stage.cut.links', { count: stroke.pairs.length });
    if (stroke) return t('stage.cut.hint');
    return isPartitioned && hovered === 'partition' ? t('stage.heal') : null;
  };
  const keyboardHint = stroke ? null : getKeyboardHint();
  const text = keyboardHint ?? getPointerHint();
  if (text === null) {
    const invites =
      !(hasSwiped || isPartitioned || isZoomed || isPresenting || isCornerTaken) &&
      mode.getState().kind === 'run';
    return (
      invites &&
      hovered !== null && <p className="stage-hint is-invitation">{t('stage.cut.hint')}</p>
    );
  }
  return (
    <p
      className={stroke?.pairs.length ? 'stage-hint is-alarmed' : 'stage-hint'}
      role={keyboardHint === null ? undefined : 'alert'}
    >
      {text}
    </p>
  );
}
