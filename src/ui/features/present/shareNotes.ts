/**
 * The audience window's side of the presenter channel: opens the presenter's window, keeps it up to
 * date and executes its requests. Either window can be closed or reloaded, and reconnects by the
 * channel's name.
 */
import { notify } from '../../state/stores/noticeStore';
import { pageStore } from '../../state/stores/pageStore';
import type { App } from '../../state/context/app';
import { newKey } from '../../lib/newKey';
import { turnLook } from './looks';
import { goToScene } from './presenter';
import { doClick } from './doClick';
import { doInRoom } from './roomActs';
import { roomStore } from './roomStore';
import { openBeside } from './screen';
import { notedNow } from './noted';
import type { Order } from './notes';
import { NOTES_KEY, openChannel, say } from './notes';

/** Identifies this page's channel once the presenter's window has been opened. */
export interface Sharing {
  readonly id: string;
  /** Unix time at which the presentation started, or null if it has not. */
  readonly startedMs: number | null;
}

let sharing: Sharing | null = null;

export const sharingNow = (): Sharing | null => sharing;

/** Brings the window to the front if it is already open. */
export function showNotes(app: App): void {
  const { id } = shareNotes(app, sharing ?? { id: newKey(), startedMs: null });
  const { origin, pathname } = window.location;
  const opened = openBeside(`${origin}${pathname}?${NOTES_KEY}=${id}`, `conclave-notes-${id}`);
  if (opened === null) notify({ key: 'present.blocked', values: {}, tone: 'alert', way: null });
  else opened.focus();
}

/** Broadcasts the notes on every change for the lifetime of the page. */
export function shareNotes(app: App, as: Sharing): Sharing {
  if (sharing !== null) return sharing;
  sharing = as;
  const { stores } = app;
  let { startedMs } = as;
  let told = '';
  const tell = (): void => {
    if (startedMs === null && pageStore.getState().present) {
      startedMs = Date.now();
      sharing = { ...as, startedMs };
    }
    const notes = notedNow(app, startedMs);
    const text = JSON.stringify(notes);
    if (text === told) return;
    told = text;
    say(channel, { notes });
  };
  const channel = openChannel(as.id, (said) => {
    if (!('order' in said)) return;
    if (said.order.do === 'hello') told = '';
    else obey(app, said.order);
    tell();
  });
  for (const store of [stores.lesson, stores.player, stores.view, roomStore, pageStore])
    store.subscribe(tell);
  window.addEventListener('pagehide', () => say(channel, { gone: true }));
  window.addEventListener('pageshow', () => {
    told = '';
    tell();
  });
  tell();
  return as;
}

function obey(app: App, order: Exclude<Order, { do: 'hello' }>): void {
  if (order.do === 'click') doClick(app, order.click);
  else if (order.do === 'scene') goToScene(app, order.at);
  else if (order.do === 'act') doInRoom(app, order.act);
  else turnLook(app.stores, order.look);
}
