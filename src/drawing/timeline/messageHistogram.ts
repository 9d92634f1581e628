/**
 * Counts the messages that each node sent per time bin, for zoom levels at which individual lines
 * would be unreadable. Bin widths are powers of two in microseconds. Bins are cached in tiles of
 * 256, so extending the run never counts a message twice.
 */
import type { Micros } from '../../engine/protocol';
import type { TimelineMessageIndex } from './messageIndex';

export const HISTOGRAM_BINS_PER_TILE = 256;
/** At this many cached tiles, the cache is cleared and the visible tiles are rebuilt. */
const MAX_CACHED_TILES = 128;

export interface HistogramTile {
  readonly binUs: Micros;
  readonly fromUs: Micros;
  /** Message counts by lane, then by time bin: `counts[lane * HISTOGRAM_BINS_PER_TILE + bin]`. */
  readonly counts: Uint32Array;
  /** Index of the first message, in send order, that has not been counted yet. */
  next: number;
}

/**
 * Chooses the histogram's bin width, as a power of two in microseconds, and returns the exponent.
 * Bins are at least `minBinPx` wide.
 */
export function getHistogramBinLevel(spanUs: Micros, widthPx: number, minBinPx: number): number {
  const wanted = (spanUs * minBinPx) / Math.max(1, widthPx);
  let level = 0;
  while (1 << level < wanted && level < 30) level++;
  return level;
}

export class MessageHistogram {
  private readonly tiles = new Map<string, HistogramTile>();

  constructor(private readonly index: TimelineMessageIndex) {}

  /**
   * Returns the cached blocks of histogram bins that cover [fromUs, toUs], updated with all
   * messages indexed so far.
   */
  getTiles(level: number, fromUs: Micros, toUs: Micros): readonly HistogramTile[] {
    const spanUs = (1 << level) * HISTOGRAM_BINS_PER_TILE;
    const found: HistogramTile[] = [];
    for (let at = Math.max(0, Math.floor(fromUs / spanUs)); at * spanUs <= toUs; at++) {
      found.push(this.tile(level, at));
    }
    return found;
  }

  private tile(level: number, at: number): HistogramTile {
    const { index, tiles } = this;
    const name = `${level} ${at}`;
    const binUs = 1 << level;
    const fromUs = at * binUs * HISTOGRAM_BINS_PER_TILE;
    let tile = tiles.get(name);
    if (tile === undefined) {
      if (tiles.size >= MAX_CACHED_TILES) tiles.clear();
      const counts = new Uint32Array(index.run.world.ids.length * HISTOGRAM_BINS_PER_TILE);
      tile = { binUs, fromUs, counts, next: index.countSendsUntil(fromUs - 1) };
      tiles.set(name, tile);
    }
    const endUs = fromUs + binUs * HISTOGRAM_BINS_PER_TILE;
    for (; tile.next < index.sends; tile.next++) {
      const sentUs = index.sentUs[tile.next] as number;
      if (sentUs >= endUs) break;
      const bin = Math.floor((sentUs - fromUs) / binUs);
      const place = (index.from[tile.next] as number) * HISTOGRAM_BINS_PER_TILE + bin;
      tile.counts[place] = (tile.counts[place] as number) + 1;
    }
    return tile;
  }
}
