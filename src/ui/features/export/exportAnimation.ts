/**
 * Encodes an animation in the background, yielding to the page between frames. Only one export runs
 * at a time. It continues after the dialog closes, and shows a notice when done.
 */
import { createStore } from 'zustand/vanilla';
import { SLIDE_SIZE_PX } from '../../../export/renderRunSvg';
import { showNotice } from '../../state/stores/noticeStore';
import { downloadBlob } from '../../lib/download';
import type { AnimationSource } from './animationFrames';
import { FINAL_FRAME_HOLD_SECONDS, renderAnimationFrames } from './animationFrames';
import { drawSvgToCanvas } from './rasterizeSvg';
import type { VideoFormat } from './videoEncoder';

export type AnimationFormat = VideoFormat | 'gif';

/** `add` appends the canvas's current content as a frame of the given duration. */
export interface AnimationEncoder {
  readonly add: (seconds: number) => Promise<void>;
  readonly finish: () => Promise<Blob>;
  readonly cancel: () => Promise<void>;
}

interface ExportProgress {
  /** Progress from 0 to 1. */
  readonly fraction: number;
}

export const animationExportStore = createStore<{ readonly making: ExportProgress | null }>(() => ({
  making: null,
}));

/**
 * Frames per second. GIF delays are in hundredths of a second, and every frame adds to the file
 * size.
 */
const FRAME_RATES = { mp4: 25, webm: 25, gif: 12.5 } as const;
/** GIFs are rendered smaller than videos. */
const GIF_SCALE = 0.75;

export interface AnimationExportRequest extends AnimationSource {
  readonly kind: AnimationFormat;
  readonly name: string;
  /** Approximate duration of the animation. */
  readonly seconds: number;
}

async function createEncoder(
  kind: AnimationFormat,
  canvas: HTMLCanvasElement,
): Promise<AnimationEncoder> {
  if (kind === 'gif') return (await import('./gifEncoder')).createGifEncoder(canvas);
  return (await import('./videoEncoder')).createVideoEncoder(kind, canvas);
}

export async function getSupportedAnimationFormats(): Promise<readonly AnimationFormat[]> {
  const { getSupportedVideoFormats } = await import('./videoEncoder');
  return [...(await getSupportedVideoFormats(SLIDE_SIZE_PX)), 'gif'];
}

/**
 * The export in progress. Starting another export or canceling changes this value, which stops the
 * running export.
 */
let activeRequest: AnimationExportRequest | null = null;

export function cancelAnimationExport(): void {
  activeRequest = null;
  animationExportStore.setState({ making: null });
}

/** Returns null if the export was canceled. */
async function encodeAnimation(request: AnimationExportRequest): Promise<Blob | null> {
  const { kind, seconds } = request;
  const perSecond = FRAME_RATES[kind];
  const scale = kind === 'gif' ? GIF_SCALE : 1;
  const canvas = document.createElement('canvas');
  canvas.width = SLIDE_SIZE_PX.width * scale;
  canvas.height = SLIDE_SIZE_PX.height * scale;
  const encoder = await createEncoder(kind, canvas);
  const isWanted = (): boolean => activeRequest === request;
  const count = (seconds - FINAL_FRAME_HOLD_SECONDS) * perSecond;
  let isDone = false;
  try {
    let frameCount = 0;
    for await (const svg of renderAnimationFrames(request, perSecond, isWanted)) {
      // Each frame is encoded once the next is ready, because the last one gets a longer duration.
      if (frameCount > 0) await encoder.add(1 / perSecond);
      await drawSvgToCanvas(svg, canvas);
      if (!isWanted()) break;
      frameCount++;
      animationExportStore.setState({
        making: { fraction: Math.min(1, frameCount / count) },
      });
      await new Promise((next) => setTimeout(next, 0));
    }
    if (!isWanted()) return null;
    await encoder.add(FINAL_FRAME_HOLD_SECONDS);
    const blob = await encoder.finish();
    isDone = true;
    return blob;
  } finally {
    if (!isDone) await encoder.cancel();
  }
}

/** Renders the animation and downloads it. Rejects if that fails. */
export async function exportAnimation(request: AnimationExportRequest): Promise<void> {
  activeRequest = request;
  animationExportStore.setState({ making: { fraction: 0 } });
  try {
    const blob = await encodeAnimation(request);
    if (blob === null) return;
    downloadBlob(request.name, blob);
    showNotice({ key: 'export.made', values: { name: request.name }, tone: 'done', way: null });
  } catch (error) {
    // Ignore errors from a canceled export.
    if (activeRequest === request) throw error;
  } finally {
    if (activeRequest === request) cancelAnimationExport();
  }
}
