/** Performs a clicker action, whichever window received the key. */
import type { App } from '../../state/context/app';
import type { Click } from './clicks';
import { darken, goBack, goOn } from './presenter';
import { roomStore } from './roomStore';

export function doClick(app: App, click: Click): void {
  const { stores, controls } = app;
  const { playing } = stores.player.getState();
  const plain = stores.lesson.getState().standing === null;
  if (click === 'dark') darken(app);
  else if (click === 'back') goBack(app);
  else if (click === 'pause' && (playing || plain) && !roomStore.getState().dark) controls.toggle();
  else if (click !== 'start') void goOn(app);
}
