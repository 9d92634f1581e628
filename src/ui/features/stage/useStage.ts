/**
 * Connects the stage to its size, the stores, the frame loop and user input. Animation bypasses
 * React, which receives the scene a few times per second at most.
 */
import type { RefObject } from 'react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { StoreApi } from 'zustand/vanilla';
import { createStore } from 'zustand/vanilla';
import type { Algorithm, NodeId } from '../../../engine/protocol';
import type { NodeMark, Point, Scene, SceneView } from '../../../scene/types';
import { closeActs } from '../../state/stores/actStore';
import { pageStore } from '../../state/stores/pageStore';
import { countMessages } from '../../state/stores/viewStore';
import type { App } from '../../state/context/app';
import { useApp } from '../../state/context/app';
import { besideStore } from '../../state/context/beside';
import { useFail } from '../../components/ErrorBoundary';
import type { Stores } from '../../state/stores/stores';
import type { LookPort } from '../../state/context/hands';
import { Picture } from './picture';
import type { View } from './picture';
import type { GesturesPort, OpenToolbar } from './stageGestures';
import { stageUnit } from './unit';
import { faceWords, nodeWords, toldOf } from './words';
import { bringIntoSight, fitLook } from '../../state/actions/zoomGestures';

/**
 * The panel covers this much of the stage's right side, on screens at least `PANEL_BREAKPOINT_PX`
 * wide.
 */
const PANEL_PX = 360;
const PANEL_FROM_PX = 900;
/** Minimum wall-clock time between scene updates to React. */
const TELL_MS = 250;
/**
 * A shorter interval while a partition stroke is drawn, so that its link count keeps up with the
 * pointer.
 */
const TELL_STROKE_MS = 60;

/** React's throttled snapshot of the stage. The scene can be up to 250 ms old. */
export interface StageState {
  readonly scene: Scene | null;
  /** The algorithm that produced `scene`. Briefly stale after the algorithm changes. */
  readonly algorithm: Algorithm | null;
  readonly width: number;
  /** CSS px per scene unit. */
  readonly unit: number;
}

export interface StageHandles {
  /**
   * Read this with narrow selectors in small components, so that playback rerenders as little as
   * possible.
   */
  readonly told: StoreApi<StageState>;
  /** Returns the last painted scene. */
  readonly scene: () => Scene | null;
  readonly toolbar: OpenToolbar | null;
  readonly openToolbar: (open: OpenToolbar | null) => void;
  /** Closes the toolbar and action menu before their anchor moves. */
  readonly away: () => void;
  /** Sets the hovered node, whose label is then shown even in a large cluster. */
  readonly hover: (node: NodeId | null) => void;
  readonly picture: RefObject<Picture | null>;
  readonly gestures: GesturesPort;
  readonly words: SceneView['words'];
}

/** State that changes between frames without going through React or a store. */
interface Loose {
  /** The stage size in scene units. `unit` is CSS px per scene unit. */
  width: number;
  height: number;
  unit: number;
  stroke: readonly Point[] | null;
  hovered: NodeId | null;
  toldMs: number;
}

/**
 * Returns the width kept free so that opening the panel moves no nodes. Zero in presentation mode,
 * comparisons and embeds.
 */
export function reserveOf(width: number): number {
  const { present, framed } = pageStore.getState();
  const hasPanel = besideStore.getState().now === null && !present && !framed;
  return width >= PANEL_FROM_PX && hasPanel ? PANEL_PX : 0;
}

function viewNow(stores: Stores, loose: Loose, words: SceneView['words']): View {
  const { messages, positions, zoom, named } = stores.view.getState();
  const { present, plainLabels } = pageStore.getState();
  const { node, gathered, message, pointed } = stores.selection.getState();
  const { subject } = stores.acts.getState();
  return {
    width: loose.width,
    height: loose.height,
    reserveRight: reserveOf(loose.width),
    messages,
    plainLabels,
    positions,
    zoom,
    named: loose.hovered === null ? named : [...named, loose.hovered],
    present,
    selected: node,
    gathered,
    pickedMessage: message ?? pointed ?? (subject?.of === 'message' ? subject.sent : null),
    pickedLink: subject?.of === 'link' ? [subject.from, subject.to] : null,
    stroke: loose.stroke,
    words,
  };
}

/** Paints on every frame. Returns a function that stops painting. */
function startPainting(
  app: App,
  svg: SVGSVGElement,
  picture: Picture,
  loose: Loose,
  words: SceneView['words'],
  tell: (state: StageState) => void,
  fail: (error: unknown) => void,
): () => void {
  const { session, frames, stores } = app;
  const measure = (): void => {
    const unit = stageUnit(svg.clientWidth);
    loose.unit = unit;
    loose.width = svg.clientWidth / unit;
    loose.height = svg.clientHeight / unit;
    if (stores.view.getState().zoom !== null) fitLook(app);
    frames.invalidate();
  };
  const size = new ResizeObserver(measure);
  size.observe(svg);
  /** Returns true if the update was postponed and needs another frame. */
  const tellSometimes = (scene: Scene, wallMs: number): boolean => {
    const rest = scene.stroke === null ? TELL_MS : TELL_STROKE_MS;
    if (wallMs - loose.toldMs < rest) return true;
    loose.toldMs = wallMs;
    tell({ scene, algorithm: session.algorithm, width: loose.width, unit: loose.unit });
    return false;
  };
  const off = frames.on(
    'picture',
    ({ wallMs }) => {
      const again = picture.paint(session, viewNow(stores, loose, words), wallMs);
      // Not throttled: a message can be sent and delivered between two updates of the legend.
      if (picture.scene !== null) countMessages(stores.view, picture.scene.counts);
      const untold = picture.scene !== null && tellSometimes(picture.scene, wallMs);
      return again || untold;
    },
    fail,
  );
  const wake = (): void => frames.invalidate();
  const { selection, view, tool, acts } = stores;
  const looks = [selection, view, tool, acts, pageStore] as const;
  const stops = looks.map((store) => store.subscribe(wake));
  const remeasure = pageStore.subscribe(({ present }, before) => {
    if (present !== before.present) measure();
  });
  return () => {
    off();
    size.disconnect();
    for (const stop of [...stops, remeasure]) stop();
    svg.replaceChildren();
  };
}

function sizeOf({ width, height }: Loose): ReturnType<GesturesPort['size']> {
  return { width, height, reserveRight: reserveOf(width) };
}

/**
 * Resets the zoom when another run opens, and keeps the selected node in view. Returns a function
 * that stops tracking.
 */
function startLooking(app: App, port: LookPort): () => void {
  const { stores, hands } = app;
  hands.port = port;
  const stops = [
    stores.player.subscribe(({ opened }, before) => {
      if (opened !== before.opened) stores.view.setState({ zoom: null });
    }),
    stores.selection.subscribe(({ node }, before) => {
      const closer = stores.view.getState().zoom !== null;
      if (closer && node !== null && node !== before.node) bringIntoSight(app, node);
    }),
  ];
  return () => {
    hands.port = null;
    for (const stop of stops) stop();
  };
}

export function useStage(svg: RefObject<SVGSVGElement | null>): StageHandles {
  const app = useApp();
  const { t } = useTranslation();
  const words = useMemo(() => faceWords(t, () => app.session.algorithm), [t, app]);
  const picture = useRef<Picture | null>(null);
  const fail = useFail();
  const [loose] = useState<Loose>(() => ({
    width: 0,
    height: 0,
    unit: 1,
    stroke: null,
    hovered: null,
    toldMs: 0,
  }));
  const [told] = useState(() =>
    createStore<StageState>(() => ({ scene: null, algorithm: null, width: 0, unit: 1 })),
  );
  const [toolbar, openToolbar] = useState<OpenToolbar | null>(null);
  const [scene] = useState(() => () => picture.current?.scene ?? null);
  const gestures = useMemo((): GesturesPort => {
    const stroke = (points: readonly Point[] | null): void => {
      loose.stroke = points;
      app.frames.invalidate();
    };
    return { size: () => sizeOf(loose), scene, openToolbar, stroke };
  }, [app, loose, scene]);

  useEffect(() => {
    const element = svg.current;
    if (element === null) return;
    const still = window.matchMedia('(prefers-reduced-motion: reduce)');
    const describe = (node: NodeMark): string => nodeWords(t, words, toldOf(node));
    const made = new Picture(element, describe, () => still.matches);
    picture.current = made;
    const { frames } = app;
    const stop = startPainting(app, element, made, loose, words, told.setState, fail);
    const size = (): ReturnType<GesturesPort['size']> => sizeOf(loose);
    const stopLooking = startLooking(app, {
      size,
      scene,
      nodeElement: (node) => made.nodeElement(node),
      frames,
      still: () => still.matches,
    });
    return () => {
      stop();
      stopLooking();
      picture.current = null;
    };
  }, [svg, app, loose, words, told, scene, t, fail]);

  const [away] = useState(() => () => {
    openToolbar(null);
    closeActs(app.stores.acts);
  });
  const [hover] = useState(() => (node: NodeId | null) => {
    if (loose.hovered === node) return;
    loose.hovered = node;
    app.frames.invalidate();
  });
  return { told, scene, toolbar, openToolbar, away, hover, picture, gestures, words };
}
