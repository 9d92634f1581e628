/**
 * Makes an animation while the page goes on: one picture after the other, with a pause between them. There is one at a
 * time; it goes on when its sheet is closed, and says so when it is there.
 */
import { createStore } from 'zustand/vanilla';
import { SLIDE } from '../../../export/picture';
import { notify } from '../../state/stores/noticeStore';
import { saveBlob } from '../../lib/saveText';
import type { Shown } from './frames';
import { REST_SECONDS, framesOf } from './frames';
import { drawSvg } from './raster';
import type { VideoKind } from './video';

export type FilmKind = VideoKind | 'gif';

/** Takes what stands on the canvas as the next picture. */
export interface Encoder {
  readonly add: (seconds: number) => Promise<void>;
  readonly finish: () => Promise<Blob>;
  readonly cancel: () => Promise<void>;
}

interface Making {
  readonly name: string;
  /** 0 to 1. */
  readonly share: number;
}

export const filmStore = createStore<{ readonly making: Making | null }>(() => ({ making: null }));

/** Pictures a second; a GIF counts in hundredths of a second, and grows with each. */
const PER_SECOND = { mp4: 25, webm: 25, gif: 12.5 } as const;
/** A GIF is half as large as a video, each way. */
const GIF_SCALE = 0.75;

export interface Order extends Shown {
  readonly kind: FilmKind;
  readonly name: string;
  /** How long it will be, about. */
  readonly seconds: number;
}

async function encoderFor(kind: FilmKind, canvas: HTMLCanvasElement): Promise<Encoder> {
  if (kind === 'gif') return (await import('./gif')).gifEncoder(canvas);
  return (await import('./video')).videoEncoder(kind, canvas);
}

/** Which kinds this browser can make. */
export async function filmKinds(): Promise<readonly FilmKind[]> {
  const { videoKinds } = await import('./video');
  return [...(await videoKinds(SLIDE)), 'gif'];
}

/** The one that is wanted; another order or a cancel takes its place. */
let wanted: Order | null = null;

export function cancelFilm(): void {
  wanted = null;
  filmStore.setState({ making: null });
}

/** The animation as a file; null if it was cancelled. */
async function film(order: Order): Promise<Blob | null> {
  const { kind, name, seconds } = order;
  const perSecond = PER_SECOND[kind];
  const scale = kind === 'gif' ? GIF_SCALE : 1;
  const canvas = document.createElement('canvas');
  canvas.width = SLIDE.width * scale;
  canvas.height = SLIDE.height * scale;
  const encoder = await encoderFor(kind, canvas);
  const isWanted = (): boolean => wanted === order;
  const count = (seconds - REST_SECONDS) * perSecond;
  let isDone = false;
  try {
    let drawn = 0;
    for await (const svg of framesOf(order, perSecond, isWanted)) {
      // The one before stands until there is another; the last one longer.
      if (drawn > 0) await encoder.add(1 / perSecond);
      await drawSvg(svg, canvas);
      if (!isWanted()) break;
      drawn++;
      filmStore.setState({ making: { name, share: Math.min(1, drawn / count) } });
      await new Promise((next) => setTimeout(next, 0));
    }
    if (!isWanted()) return null;
    await encoder.add(REST_SECONDS);
    const blob = await encoder.finish();
    isDone = true;
    return blob;
  } finally {
    if (!isDone) await encoder.cancel();
  }
}

/** Renders the animation and downloads it. Rejects if that fails. */
export async function makeFilm(order: Order): Promise<void> {
  wanted = order;
  filmStore.setState({ making: { name: order.name, share: 0 } });
  try {
    const blob = await film(order);
    if (blob === null) return;
    saveBlob(order.name, blob);
    notify({ key: 'export.made', values: { name: order.name }, tone: 'done', way: null });
  } catch (error) {
    // Nobody is waiting for a canceled animation.
    if (wanted === order) throw error;
  } finally {
    if (wanted === order) cancelFilm();
  }
}
