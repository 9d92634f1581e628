/**
 * Counts the messages that each node sent per time bin, for zoom levels at which individual lines
 * would be unreadable. Bin widths are powers of two in microseconds. Bins are cached in tiles of
 * 256, so panning or extending the run never counts a message twice.
 */
import type { Micros } from '../../engine/protocol';
import type { TimelineIndex } from './messageIndex';

export const TILE_BINS = 256;
/** At this many cached tiles, the cache is cleared and the visible tiles are rebuilt. */
const TILES_MAX = 128;

export interface Tile {
  readonly binUs: Micros;
  readonly fromUs: Micros;
  /** Counts by lane, then bin: `counts[lane * TILE_BINS + bin]`. */
  readonly counts: Uint32Array;
  /** Send index of the first message that has not been counted yet. */
  next: number;
}

/** Returns the base-2 exponent of the narrowest bin that is at least `minBinPx` wide. */
export function levelFor(spanUs: Micros, widthPx: number, leastPx: number): number {
  const wanted = (spanUs * leastPx) / Math.max(1, widthPx);
  let level = 0;
  while (1 << level < wanted && level < 30) level++;
  return level;
}

export class Bins {
  private readonly tiles = new Map<string, Tile>();
  private key = '';

  constructor(private readonly index: TimelineIndex) {}

  /** Clears the cached counts if the message filter has changed. */
  under(key: string): void {
    if (key !== this.key) this.tiles.clear();
    this.key = key;
  }

  /**
   * Returns the tiles that cover [fromUs, toUs] at a bin level, counting all messages indexed so
   * far.
   */
  cover(
    level: number,
    fromUs: Micros,
    toUs: Micros,
    shows: (sent: number) => boolean,
  ): readonly Tile[] {
    const spanUs = (1 << level) * TILE_BINS;
    const found: Tile[] = [];
    for (let at = Math.max(0, Math.floor(fromUs / spanUs)); at * spanUs <= toUs; at++) {
      found.push(this.tile(level, at, shows));
    }
    return found;
  }

  private tile(level: number, at: number, shows: (sent: number) => boolean): Tile {
    const { index, tiles } = this;
    const name = `${level} ${at}`;
    const binUs = 1 << level;
    const fromUs = at * binUs * TILE_BINS;
    let tile = tiles.get(name);
    if (tile === undefined) {
      if (tiles.size >= TILES_MAX) tiles.clear();
      const counts = new Uint32Array(index.run.world.ids.length * TILE_BINS);
      tile = { binUs, fromUs, counts, next: index.sendsUntil(fromUs - 1) };
      tiles.set(name, tile);
    }
    const endUs = fromUs + binUs * TILE_BINS;
    for (; tile.next < index.sends; tile.next++) {
      const sentUs = index.sentUs[tile.next] as number;
      if (sentUs >= endUs) break;
      if (!shows(tile.next)) continue;
      const bin = Math.floor((sentUs - fromUs) / binUs);
      const place = (index.from[tile.next] as number) * TILE_BINS + bin;
      tile.counts[place] = (tile.counts[place] as number) + 1;
    }
    return tile;
  }
}
