/**
 * The context menu of actions for a node or link. An action's choices replace the list in place.
 * Right and Enter open them, and Left and Escape go back. On narrow screens the menu docks at the
 * bottom to keep the stage visible.
 */
import type { KeyboardEvent, ReactNode } from 'react';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Belongs } from '../../../scene/placeBox';
import { ofLink, ofNode, ofPoint } from '../../../scene/placeBox';
import type { Point, Scene } from '../../../scene/types';
import type { Subject } from '../../state/stores/actStore';
import { openActs } from '../../state/stores/actStore';
import { useApp, useTick } from '../../state/context/app';
import { LinkFacts } from './LinkFacts';
import type { Choice } from '../../state/actions/act';
import { iconOf, offers } from '../../state/actions/all';
import { take } from '../../state/actions/doing';
import { Entries, Title } from './menuItems';
import { Menu } from '../../components/Menu';
import { usePlaced } from '../../components/placed';
import { useActWords } from './words';
import './acts.css';

export interface ActMenuProps {
  readonly scene: () => Scene | null;
  /** Available width: the stage minus any open panel. */
  readonly width: number;
  /** Closes the menu and restores the previous focus. */
  readonly onClose: () => void;
}

function belongsTo(scene: Scene, subject: Subject, at: Point | null): Belongs {
  switch (subject.of) {
    case 'node':
      return ofNode(scene, subject.node);
    case 'link':
      return ofLink(scene, subject.from, subject.to, at);
    case 'message':
    case 'network':
      return ofPoint(at ?? scene.table);
  }
}

function focusAdjacentItem(item: HTMLElement, offset: 1 | -1): void {
  const items = [...item.closest('[role=menu]')!.querySelectorAll<HTMLElement>('[role=menuitem]')];
  items.at((items.indexOf(item) + offset) % items.length)?.focus();
}

export function ActMenu({ scene, width, onClose }: ActMenuProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { subject, act, byKey, at } = useStore(app.stores.acts);
  const words = useActWords();
  const box = useRef<HTMLDivElement>(null);
  const usedKeyboard = useRef(byKey);
  // What the DOM shows, which is one render behind the store.
  const [rendered, setRendered] = useState({ subject: '', inside: '' });
  useTick();
  const placed = useStore(app.stores.view, ({ positions }) => positions);
  const all = subject === null ? [] : offers(app.session, placed, subject, true);
  const open = all.find((offer) => offer.act.id === act) ?? null;
  const place = subject === null ? '' : JSON.stringify(subject);

  usePlaced(box, {
    scene,
    width,
    ...rendered,
    scrolls: true,
    belongs: (now) => (subject === null ? ofPoint(now.table) : belongsTo(now, subject, at)),
  });

  if (subject === null) return null;
  const back = (): void => {
    if (open === null) onClose();
    else openActs(app.stores.acts, subject, usedKeyboard.current);
  };
  const onLayout = (): void => {
    const count = box.current?.querySelectorAll('[role=menuitem]').length ?? 0;
    const inside = `${act} ${count}`;
    if (count === 0 || (rendered.subject === place && rendered.inside === inside)) return;
    setRendered({ subject: place, inside });
  };
  // React Aria handles the vertical list. This adds the horizontal keys: between levels, and along the row of icons.
  const onKeyDown = (event: KeyboardEvent): void => {
    usedKeyboard.current = true;
    const { key } = event;
    const item = event.target as HTMLElement;
    if (key === 'Escape' || (key === 'ArrowLeft' && open !== null)) back();
    else if (key === 'ArrowRight' && item.matches('[aria-haspopup]')) item.click();
    else if (key === 'ArrowRight' && item.matches('.act-menu__icon')) focusAdjacentItem(item, 1);
    else if (key === 'ArrowLeft' && item.matches('.act-menu__icon')) focusAdjacentItem(item, -1);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const choose = (choice: Choice): void => {
    if (!('opens' in choice)) onClose();
    take(app, choice, usedKeyboard.current);
  };
  const icons = open === null ? all.filter((offer) => iconOf(offer.act) !== null) : [];
  const title =
    open === null
      ? words.subject(subject)
      : t('menu.title', { act: words.act(open.act), subject: words.subject(subject) });
  return (
    <div ref={box} className="act-menu" onKeyDownCapture={onKeyDown} data-scrolls>
      {icons.length === 0 && <Title text={title} onBack={open === null ? null : back} />}
      {subject.of === 'link' && open === null && <LinkFacts link={subject} />}
      <Menu key={`${place} ${act}`} label={title} onLayout={onLayout}>
        <Entries
          title={title}
          offers={all}
          icons={icons}
          open={open}
          onOpen={(offer) => openActs(app.stores.acts, subject, usedKeyboard.current, offer.act.id)}
          onTake={choose}
        />
      </Menu>
    </div>
  );
}
