/** What the two windows of a lecture tell each other: the room's page its notes, the lecturer's window its orders. */
import type { Click } from './clicks';
import type { Look } from './looks';
import type { NextPress } from './presses';
import type { RoomActId } from './roomActs';

/** What the lecturer reads. All texts with the figures of the run. */
export interface Notes {
  /** When presenting began, ms since 1970; null: it has not yet. */
  readonly startedMs: number | null;
  readonly title: string;
  /** The scenes of the lesson; none: a single run is presented. */
  readonly scenes: readonly string[];
  /** Index of the scene that stands; as many as there are: the end. */
  readonly at: number;
  readonly notes: string;
  readonly ask: { readonly text: string; readonly options: readonly NotedOption[] } | null;
  readonly task: { readonly text: string; readonly hint: string } | null;
  /** What the next press does; `beat`: it goes to the next event of a single run. */
  readonly next: NextPress | 'beat';
  readonly playing: boolean;
  readonly dark: boolean;
  readonly look: Look | null;
  /** Why an act cannot be done now, as a key of the page's texts; null: it can. */
  readonly blocked: { readonly [act in RoomActId]: string | null };
}

export interface NotedOption {
  readonly text: string;
  readonly because: string;
  readonly right: boolean;
}

export type Order =
  | { readonly do: 'hello' }
  | { readonly do: 'click'; readonly click: Click }
  | { readonly do: 'scene'; readonly at: number }
  | { readonly do: 'act'; readonly act: RoomActId }
  | { readonly do: 'look'; readonly look: Look };

/** What goes over the channel. `gone`: the room's page was closed, or loads anew. */
export type Said = { readonly notes: Notes } | { readonly gone: true } | { readonly order: Order };

/** In the address of the lecturer's window: which page it belongs to. */
export const NOTES_KEY = 'notes';

export function openChannel(id: string, hear: (said: Said) => void): BroadcastChannel {
  const channel = new BroadcastChannel(`conclave.notes.${id}`);
  // Only pages of ours, at this address, can write to it.
  channel.addEventListener('message', ({ data }: MessageEvent<Said>) => hear(data));
  return channel;
}

export function say(channel: BroadcastChannel, said: Said): void {
  channel.postMessage(said);
}
