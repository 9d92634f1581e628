/**
 * Encodes an animation in the background, yielding to the page between frames. Only one export runs
 * at a time. It continues after the dialog closes, and shows a notice when done.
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

/** `add` appends the canvas's current content as a frame of the given duration. */
export interface Encoder {
  readonly add: (seconds: number) => Promise<void>;
  readonly finish: () => Promise<Blob>;
  readonly cancel: () => Promise<void>;
}

interface Making {
  readonly name: string;
  /** Progress from 0 to 1. */
  readonly share: number;
}

export const filmStore = createStore<{ readonly making: Making | null }>(() => ({ making: null }));

/**
 * Frames per second. GIF delays are in hundredths of a second, and every frame adds to the file
 * size.
 */
const PER_SECOND = { mp4: 25, webm: 25, gif: 12.5 } as const;
/** GIFs are rendered smaller than videos. */
const GIF_SCALE = 0.75;

export interface Order extends Shown {
  readonly kind: FilmKind;
  readonly name: string;
  /** Approximate duration of the animation. */
  readonly seconds: number;
}

async function encoderFor(kind: FilmKind, canvas: HTMLCanvasElement): Promise<Encoder> {
  if (kind === 'gif') return (await import('./gif')).gifEncoder(canvas);
  return (await import('./video')).videoEncoder(kind, canvas);
}

export async function filmKinds(): Promise<readonly FilmKind[]> {
  const { videoKinds } = await import('./video');
  return [...(await videoKinds(SLIDE)), 'gif'];
}

/** A new request or a cancellation replaces this, which stops the running export. */
let wanted: Order | null = null;

export function cancelFilm(): void {
  wanted = null;
  filmStore.setState({ making: null });
}

/** Returns null if the export was canceled. */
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
      // Each frame is encoded once the next is ready, because the last one gets a longer duration.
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
    // Ignore errors from a canceled export.
    if (wanted === order) throw error;
  } finally {
    if (wanted === order) cancelFilm();
  }
}
