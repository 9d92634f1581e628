/**
 * Converts a node's decorations into the number inside its disc (the plate) and the chips beside
 * its name.
 */
import type { Ornament } from '../engine/protocol';
import { ornamentOf } from './rings';
import type { ChipMark, NodeMark, PlateMark } from './types';

/** Maximum number of characters on a plate or a chip. */
const PLATE_CHARS = 4;
const NO_CHIPS: readonly ChipMark[] = [];

/** Truncates a number or ID to fit on a plate. */
export function plateText(value: number | string): string {
  return String(value).slice(0, PLATE_CHARS);
}

/**
 * Returns the number shown in a node's disc: a resource's fencing number, else the node's token,
 * else its sequence number in a queue.
 */
export function plateOf(ornaments: readonly Ornament[]): PlateMark | null {
  if (ornaments.length === 0) return null;
  const door = ornamentOf(ornaments, 'door');
  if (door !== undefined && door.number !== null) {
    return { what: 'door', text: plateText(door.number), word: door.label ?? '' };
  }
  const token = ornamentOf(ornaments, 'token');
  if (token !== undefined) {
    const { value, spent, label = '' } = token;
    return { what: 'token', text: plateText(value), spent, word: label };
  }
  const queue = ornamentOf(ornaments, 'queue');
  if (queue?.number === undefined) return null;
  return { what: 'queue', text: plateText(queue.number), word: queue.label ?? '' };
}

/** A disc with a smaller radius (px) fits a glyph or a number, but not both. */
export const PLATE_BELOW = 19;

/** In a small disc, a role glyph takes priority over the number. */
export function showsPlate({ up, glyph }: NodeMark, radius: number): boolean {
  return up && (radius >= PLATE_BELOW || glyph === 'plain' || glyph === 'keeps');
}

/**
 * Builds the chips for counters, votes and rejected numbers, in the order that the algorithm lists
 * them.
 */
export function chipsOf(
  ornaments: readonly Ornament[],
  words: (key: string) => string,
): readonly ChipMark[] {
  let chips: ChipMark[] | null = null;
  const add = (chip: ChipMark): void => {
    (chips ??= []).push(chip);
  };
  for (const one of ornaments) {
    if (one.kind === 'count') {
      const text = `${words(one.word)} ${one.value ?? ''}`.trim();
      add({ what: 'count', text, alarm: one.alarm === true });
    } else if (one.kind === 'backs') {
      add({ what: 'backs', text: one.node, alarm: false, word: one.label ?? '' });
    } else if (one.kind === 'token' && one.swallowed !== undefined) {
      add({ what: 'swallowed', text: plateText(one.swallowed), alarm: false });
    } else if (one.kind === 'door' && one.refused !== undefined) {
      add({ what: 'refused', text: plateText(one.refused), alarm: true });
    }
  }
  return chips ?? NO_CHIPS;
}
