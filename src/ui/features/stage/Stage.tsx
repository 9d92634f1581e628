/**
 * The stage: the animated view of the cluster. React mounts it once and renders the legend, toolbar
 * and message card. The frame loop draws everything that moves through `StageRenderer`.
 */
import { X } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { NodeId } from '../../../engine/protocol';
import { closeActionMenu, openActionMenu } from '../../state/stores/actionMenuStore';
import { selectNode } from '../../state/stores/selectionStore';
import { useApp, useGuide } from '../../state/context/appContext';
import { setSeenBy, useSeenBy } from '../../state/context/seenBy';
import { Button } from '../../components/Button';
import { ActionButton } from '../actions/ActionButton';
import { SectionBoundary } from '../../components/ErrorBoundary';
import { createLazyComponent } from '../../components/createLazyComponent';
import { LazyBoundary } from '../../components/LazyBoundary';
import { LazyHeldControls, useIsHeld } from './HeldEvents';
import { findNodeElement, findNodeIdOfEventTarget } from './stageListeners';
import { useStageGestures } from './useStageGestures';
import type { StageHandles } from './useStageRendering';
import { useStage } from './useStageRendering';
import { panNodeIntoView } from '../../state/actions/zoomGestures';
import { StageHint } from './StageHint';
import { StageLegend } from './StageLegend';
import '../../../styles/stage.css';
import '../../../styles/messages.css';
import '../../../styles/nodes.css';
import '../../../styles/nodeRings.css';
import '../../../styles/records.css';
import '../../../styles/stepFigure.css';
import './overlays.css';

export const loadNodeToolbar = () => import('./NodeToolbar');
const NodeToolbar = createLazyComponent(async () => (await loadNodeToolbar()).NodeToolbar);
export const loadActionMenu = () => import('../actions/ActionMenu');
const ActMenu = createLazyComponent(async () => (await loadActionMenu()).ActionMenu);
export const loadMessageCard = () => import('./MessageCard');
const MessageCard = createLazyComponent(async () => (await loadMessageCard()).MessageCard);

/**
 * Keeps exactly one node in the tab order: the focused node, else the selected one, else the first.
 */
function useRovingTabIndex({ renderer, sceneStore }: StageHandles, selected: NodeId | null): void {
  const app = useApp();
  const ids = useStore(
    sceneStore,
    ({ scene }) => scene?.nodes.map((node) => node.id).join(' ') ?? '',
  );
  const last = useRef<NodeId | null>(null);
  useEffect(() => {
    const all = ids === '' ? [] : ids.split(' ');
    const set = (id: NodeId): void => {
      for (const one of all) {
        renderer.current?.nodeElement(one)?.setAttribute('tabindex', one === id ? '0' : '-1');
      }
      last.current = id;
    };
    const keep = last.current !== null && all.includes(last.current) ? last.current : all[0];
    const first = selected !== null && all.includes(selected) ? selected : keep;
    if (first !== undefined) set(first);
    const onFocus = (event: FocusEvent): void => {
      const id = findNodeIdOfEventTarget(event.target);
      // Ignore a node element from another cluster in a comparison, which may have the same ID.
      if (id === null || renderer.current?.nodeElement(id) !== findNodeElement(event.target))
        return;
      set(id);
      if (app.stores.view.getState().zoom !== null) panNodeIntoView(app, id);
    };
    document.addEventListener('focusin', onFocus);
    return () => document.removeEventListener('focusin', onFocus);
  }, [app, ids, selected, renderer]);
}

function ResetZoomButton(): ReactNode {
  const { t } = useTranslation();
  const { stores } = useApp();
  const isZoomed = useStore(stores.view, ({ zoom }) => zoom !== null);
  if (!isZoomed) return null;
  return (
    <div className="whole-picture">
      <ActionButton action="zoom" label={t('stage.resetZoom')} showLabel variant="outlined" />
    </div>
  );
}

/** Leads back from the view that the user has chosen. */
function SeenByChip(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const node = useSeenBy();
  if (node === undefined) return null;
  const leave = (): void => {
    setSeenBy(app, undefined);
    app.gestures.port?.nodeElement(node)?.focus();
  };
  return (
    <Button className="seen-by" variant="outlined" icon={X} tip={t('stage.seeAll')} onPress={leave}>
      {t('stage.seenBy', { node })}
    </Button>
  );
}

/**
 * The overlays on the stage: the hint, the node toolbar, the action menu and the message card.
 */
function Overlays({ stage }: { readonly stage: StageHandles }): ReactNode {
  const { session, stores } = useApp();
  const { sceneStore, scene, toolbar, openToolbar, renderer } = stage;
  const { node: selected, message } = useStore(stores.selection);
  const width = useStore(sceneStore, (state) => state.width);
  const unit = useStore(sceneStore, (state) => state.unit);

  const subject = useStore(stores.acts, (acts) => acts.subject);

  useEffect(() => {
    if (toolbar !== null && toolbar.node !== selected) openToolbar(null);
  }, [toolbar, selected, openToolbar]);
  useEffect(() => {
    if (subject !== null) openToolbar(null);
  }, [subject, openToolbar]);
  // Close the action menu when another node or a message is selected.
  useEffect(() => {
    const open = stores.acts.getState().subject;
    const other = open?.of === 'node' && open.node !== selected;
    if (other || (open !== null && message !== null)) closeActionMenu(stores.acts);
  }, [selected, message, stores.acts]);
  const closeMenu = (): void => {
    const { subject: left, byKey } = stores.acts.getState();
    closeActionMenu(stores.acts);
    const node = left?.of === 'node' ? left.node : left?.of === 'link' ? left.from : null;
    if (byKey && node !== null) renderer.current?.nodeElement(node)?.focus();
  };
  const close = (): void => {
    if (toolbar?.byKey === true) renderer.current?.nodeElement(toolbar.node)?.focus();
    openToolbar(null);
  };
  const dismissOverlays = (): void => {
    openToolbar(null);
    closeActionMenu(stores.acts);
    selectNode(stores.selection, null);
  };
  return (
    <div
      className="stage-overlays"
      translate="yes"
      data-large={unit !== 1}
      style={{ '--unit': unit } as CSSProperties}
    >
      <StageHint sceneStore={sceneStore} />
      <ResetZoomButton />
      <SeenByChip />
      <SectionBoundary name="overlay" onClose={dismissOverlays}>
        <LazyHeldControls sceneStore={sceneStore} />
        {toolbar !== null && (
          <LazyBoundary>
            <NodeToolbar
              key={toolbar.node}
              node={toolbar.node}
              scene={scene}
              width={width}
              focus={toolbar.byKey}
              onClose={close}
              onMore={() =>
                openActionMenu(stores.acts, { of: 'node', node: toolbar.node }, toolbar.byKey)
              }
            />
          </LazyBoundary>
        )}
        {subject !== null && (
          <LazyBoundary>
            <ActMenu scene={scene} width={width} onClose={closeMenu} />
          </LazyBoundary>
        )}
        {message !== null && (
          <LazyBoundary>
            <MessageCard key={message} run={session} sent={message} scene={scene} width={width} />
          </LazyBoundary>
        )}
      </SectionBoundary>
    </div>
  );
}

interface ClusterStageProps {
  /** Shown above the drawing. */
  readonly banner?: ReactNode;
  /** A compared cluster has no legend, and a bare one no labels either. It must not change while mounted. */
  readonly compared?: 'labeled' | 'bare';
}

export function ClusterStage({ banner, compared }: ClusterStageProps): ReactNode {
  const { stores } = useApp();
  const svg = useRef<SVGSVGElement>(null);
  const { t } = useTranslation();
  const stage = useStage(svg, compared === 'bare');
  const { sceneStore } = stage;
  const hovered = useStore(stores.tool, (store) => store.hovered);
  const selected = useStore(stores.selection, (store) => store.node);
  // A node's menu and the held events would tell what the guide hides.
  const tellsAll = useGuide(({ seenBy }) => !seenBy);
  const hasBar = useIsHeld() && tellsAll && compared === undefined;
  useRovingTabIndex(stage, selected);
  useStageGestures(svg, stage);

  return (
    <div className="stage" data-over={hovered}>
      {banner}
      <div className="stage-frame" translate="no">
        <svg
          ref={svg}
          className="stage-svg"
          role="group"
          aria-label={t('stage.name')}
          aria-description={t('stage.keys')}
        />
        {tellsAll ? <Overlays stage={stage} /> : <ResetZoomButton />}
      </div>
      {hasBar && <LazyHeldControls sceneStore={sceneStore} isBar />}
      {compared === undefined && !hasBar && (
        <StageLegend sceneStore={sceneStore} words={stage.words} />
      )}
    </div>
  );
}
