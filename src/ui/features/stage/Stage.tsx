/**
 * The stage: the animated view of the cluster. React mounts it once and renders the legend, toolbar
 * and message card. The frame loop draws everything that moves through `StageRenderer`.
 */
import type { CSSProperties, ReactNode } from 'react';
import { Suspense, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { NodeId } from '../../../engine/protocol';
import type { StrokeMark } from '../../../scene/types';
import { closeActs, openActs } from '../../state/stores/actStore';
import { meantByKnife, selectNode } from '../../state/stores/selectionStore';
import { useApp } from '../../state/context/app';
import { ActButton } from '../actions/ActButton';
import { useDocked } from '../../state/context/docked';
import { Part } from '../../components/ErrorBoundary';
import { arrivals, lazyPart } from '../../components/lazyPart';
import { HeldLine } from './HeldLine';
import { MessageCard } from './MessageCard';
import { NodeToolbar } from './NodeToolbar';
import { nodeElementOf, nodeOf } from './gestures';
import { useGestures } from './useGestures';
import { useSpot } from './useSpot';
import type { StageHandles } from './useStage';
import { reserveOf, useStage } from './useStage';
import { bringIntoSight } from '../../state/actions/zoomGestures';
import { Words } from './StageLegend';
import '../../../styles/stage.css';
import '../../../styles/messages.css';
import '../../../styles/nodes.css';
import '../../../styles/rings.css';
import './overlays.css';

export const loadActMenu = () => import('../actions/ActMenu');
const ActMenu = lazyPart(async () => (await loadActMenu()).ActMenu);

/**
 * Keeps exactly one node in the tab order: the focused node, else the selected one, else the first.
 */
function useRovingNode({ picture, told }: StageHandles, selected: NodeId | null): void {
  const app = useApp();
  const ids = useStore(told, ({ scene }) => scene?.nodes.map((node) => node.id).join(' ') ?? '');
  const last = useRef<NodeId | null>(null);
  useEffect(() => {
    const all = ids === '' ? [] : ids.split(' ');
    const set = (id: NodeId): void => {
      for (const one of all) {
        picture.current?.nodeElement(one)?.setAttribute('tabindex', one === id ? '0' : '-1');
      }
      last.current = id;
    };
    const keep = last.current !== null && all.includes(last.current) ? last.current : all[0];
    const first = selected !== null && all.includes(selected) ? selected : keep;
    if (first !== undefined) set(first);
    const onFocus = (event: FocusEvent): void => {
      const id = nodeOf(event.target);
      // In a comparison, another stage may have a node with the same ID.
      if (id === null || picture.current?.nodeElement(id) !== nodeElementOf(event.target)) return;
      set(id);
      if (app.stores.view.getState().zoom !== null) bringIntoSight(app, id);
    };
    document.addEventListener('focusin', onFocus);
    return () => document.removeEventListener('focusin', onFocus);
  }, [app, ids, selected, picture]);
}

interface KnifeLineProps {
  readonly stroke: StrokeMark | null;
  readonly gathered: readonly NodeId[];
}

/**
 * Previews the Partition tool: a hint, the selected group of nodes, or the links that the stroke
 * crosses.
 */
function KnifeLine({ stroke, gathered }: KnifeLineProps): ReactNode {
  const { t } = useTranslation();
  if (stroke === null || stroke.points.length < 2) {
    const nodes = gathered.join(', ');
    return (
      <p className="knife-line">
        {t('stage.knife.hint')}{' '}
        <span className="knife-line__keys" data-gathered={nodes !== ''}>
          {nodes === '' ? t('stage.knife.keys') : t('stage.knife.gathered', { nodes })}
        </span>
      </p>
    );
  }
  const links = t('stage.knife.count', { count: stroke.pairs.length });
  const { groups } = stroke;
  return (
    <p className="knife-line is-alarmed">
      {groups === null ? links : t('stage.knife.groups', { links, groups: groups.length })}
    </p>
  );
}

/** Explains the arrow keys while a node is moved by keyboard. */
function MoveLine({ node }: { readonly node: NodeId }): ReactNode {
  const { t } = useTranslation();
  return <p className="knife-line">{t('stage.moving', { node })}</p>;
}

function HandLine({ told }: Pick<StageHandles, 'told'>): ReactNode {
  const { stores } = useApp();
  const { tool, moving } = useStore(stores.tool);
  const selection = useStore(stores.selection);
  const stroke = useStore(told, (state) => state.scene?.stroke ?? null);
  return (
    <>
      {(tool === 'knife' || stroke !== null) && (
        <KnifeLine stroke={stroke} gathered={meantByKnife(selection)} />
      )}
      {moving !== null && <MoveLine node={moving} />}
    </>
  );
}

function WholePicture(): ReactNode {
  const { stores } = useApp();
  const closer = useStore(stores.view, ({ zoom }) => zoom !== null);
  if (!closer) return null;
  return (
    <div className="whole-picture">
      <ActButton act="zoom" named className="button--outlined" iconSize={18} />
    </div>
  );
}

/**
 * The overlays on the stage: tool hints, the node toolbar, the action menu and the message card.
 */
function Overlays({ stage }: { readonly stage: StageHandles }): ReactNode {
  const { session, stores } = useApp();
  const { told, scene, toolbar, openToolbar, picture } = stage;
  const { node: selected, message } = useStore(stores.selection);
  const isDocked = useDocked();
  const width = useStore(told, (state) => state.width);
  const unit = useStore(told, (state) => state.unit);
  const room = width - (isDocked ? reserveOf(width) : 0);

  const subject = useStore(stores.acts, (acts) => acts.subject);
  useStore(arrivals);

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
    if (other || (open !== null && message !== null)) closeActs(stores.acts);
  }, [selected, message, stores.acts]);
  const leaveMenu = (): void => {
    const { subject: left, byKey } = stores.acts.getState();
    closeActs(stores.acts);
    const node = left?.of === 'node' ? left.node : left?.of === 'link' ? left.from : null;
    if (byKey && node !== null) picture.current?.nodeElement(node)?.focus();
  };
  const close = (): void => {
    if (toolbar?.byKey === true) picture.current?.nodeElement(toolbar.node)?.focus();
    openToolbar(null);
  };
  const putAway = (): void => {
    openToolbar(null);
    closeActs(stores.acts);
    selectNode(stores.selection, null);
  };
  return (
    <div
      className="stage-overlays"
      data-large={unit !== 1}
      style={{ '--unit': unit } as CSSProperties}
    >
      <HandLine told={told} />
      <WholePicture />
      <Part name="overlay" onClose={putAway}>
        {toolbar !== null && (
          <NodeToolbar
            key={toolbar.node}
            node={toolbar.node}
            scene={scene}
            width={room}
            focus={toolbar.byKey}
            onClose={close}
            onMore={() => openActs(stores.acts, { of: 'node', node: toolbar.node }, toolbar.byKey)}
          />
        )}
        {subject !== null && (
          <Suspense fallback={null}>
            <ActMenu scene={scene} width={room} onClose={leaveMenu} />
          </Suspense>
        )}
        {message !== null && (
          <MessageCard key={message} run={session} sent={message} scene={scene} width={room} />
        )}
        <HeldLine />
      </Part>
    </div>
  );
}

export function Stage(): ReactNode {
  const { stores } = useApp();
  const svg = useRef<SVGSVGElement>(null);
  const { t } = useTranslation();
  const stage = useStage(svg);
  const { told } = stage;
  const knife = useStore(stores.tool, (store) => store.tool === 'knife');
  const selected = useStore(stores.selection, (store) => store.node);
  useRovingNode(stage, selected);
  useGestures(svg, stage);
  useSpot(svg, stage);

  return (
    <div className={knife ? 'stage is-knife' : 'stage'}>
      <div className="stage-frame">
        <svg
          ref={svg}
          role="group"
          aria-label={t('stage.name')}
          aria-description={t('stage.keys')}
        />
        <Overlays stage={stage} />
      </div>
      <Words told={told} words={stage.words} />
    </div>
  );
}
