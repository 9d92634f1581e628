/**
 * The context menu for a node or network link. Right or Enter opens an action's choices in place of
 * the list, and Left or Escape goes back. On narrow screens the menu docks at the bottom to keep
 * the cluster visible.
 */
import { X } from 'lucide-react';
import type { KeyboardEvent, ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { PopoverAnchor } from '../../../drawing/layout/popoverPlacement';
import {
  createLinkPopoverAnchor,
  createNodePopoverAnchor,
  createPointPopoverAnchor,
} from '../../../drawing/layout/popoverPlacement';
import type { Point, StageScene } from '../../../drawing/types';
import type { ActionTarget } from '../../state/stores/actionMenuStore';
import { closeActionMenu, openActionMenu } from '../../state/stores/actionMenuStore';
import { useApp, useSessionTick } from '../../state/context/appContext';
import { NetworkLinkStatus } from './NetworkLinkStatus';
import type { MenuActionChoice } from '../../state/actions/menuActionTypes';
import {
  getActionIcon,
  getAvailableActions,
  keepAllowedActions,
} from '../../state/actions/clusterActions';
import { runMenuChoice } from '../../state/actions/runMenuChoice';
import { ActionMenuItems, ActionMenuTitle } from './ActionMenuItems';
import { Button } from '../../components/Button';
import { Menu } from '../../components/Menu';
import { usePopoverPlacement } from '../../components/usePopoverPlacement';
import { useActionLabels } from './useActionLabels';
import { TruthNote } from '../notices/TruthNote';
import './actions.css';

export interface ActionMenuProps {
  readonly scene: () => StageScene | null;
  /** The width available for the menu: the cluster view's width minus any open panel. */
  readonly width: number;
  /** Closes the menu and restores the previous focus. */
  readonly onClose: () => void;
}

function getAnchor(scene: StageScene, subject: ActionTarget, at: Point | null): PopoverAnchor {
  switch (subject.of) {
    case 'node':
      return createNodePopoverAnchor(scene, subject.node);
    case 'link':
      return createLinkPopoverAnchor(scene, subject.from, subject.to, at);
    case 'message':
    case 'network':
      return createPointPopoverAnchor(at ?? scene.table);
  }
}

function focusAdjacentItem(item: HTMLElement, offset: 1 | -1): void {
  const items = [...item.closest('[role=menu]')!.querySelectorAll<HTMLElement>('[role=menuitem]')];
  items.at((items.indexOf(item) + offset) % items.length)?.focus();
}

export function ActionMenu({ scene, width, onClose }: ActionMenuProps): ReactNode {
  const app = useApp();
  const { t } = useTranslation();
  const { subject, act, byKey, at } = useStore(app.stores.acts);
  const labels = useActionLabels();
  const box = useRef<HTMLDivElement>(null);
  const usedKeyboard = useRef(byKey);
  // The menu's anchor and content as currently shown in the DOM, which lags one render behind the
  // store.
  const [rendered, setRendered] = useState({ anchorKey: '', contentKey: '' });
  useSessionTick();
  const nodePositions = useStore(app.stores.view, ({ positions }) => positions);
  const available =
    subject === null ? [] : getAvailableActions(app.session, nodePositions, subject);
  const all = keepAllowedActions(app.guide.getState(), available);
  const open = all.find((offer) => offer.act.id === act) ?? null;
  const subjectKey = subject === null ? '' : JSON.stringify(subject);

  usePopoverPlacement(box, {
    scene,
    width,
    ...rendered,
    canScroll: true,
    getAnchor: (now) =>
      subject === null ? createPointPopoverAnchor(now.table) : getAnchor(now, subject, at),
  });

  // A press elsewhere closes the menu. The cluster view's gestures decide that for themselves.
  useEffect(() => {
    const onPointerDown = ({ target }: PointerEvent): void => {
      if (target instanceof Element && target.closest('.act-menu, .stage-frame') === null)
        closeActionMenu(app.stores.acts);
    };
    document.addEventListener('pointerdown', onPointerDown, true);
    return () => document.removeEventListener('pointerdown', onPointerDown, true);
  }, [app]);

  if (subject === null || (all.length === 0 && available.length > 0)) return null;
  const back = (): void => {
    if (open === null) onClose();
    else openActionMenu(app.stores.acts, subject, usedKeyboard.current);
  };
  const onLayout = (): void => {
    const count = box.current?.querySelectorAll('[role=menuitem]').length ?? 0;
    const inside = `${act} ${count}`;
    if (count === 0 || (rendered.anchorKey === subjectKey && rendered.contentKey === inside))
      return;
    setRendered({ anchorKey: subjectKey, contentKey: inside });
  };
  // React Aria handles Up and Down. This handler adds Left and Right, which enter or leave a
  // submenu and move along the row of icons.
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
  const choose = (choice: MenuActionChoice): void => {
    if (!('opens' in choice)) onClose();
    runMenuChoice(app, choice, usedKeyboard.current);
  };
  const icons = open === null ? all.filter((offer) => getActionIcon(offer.act) !== null) : [];
  const title =
    open === null
      ? labels.subject(subject)
      : t('menu.title', { act: labels.action(open.act), subject: labels.subject(subject) });
  return (
    <div ref={box} className="act-menu" onKeyDownCapture={onKeyDown} data-scrolls>
      <TruthNote />
      <div className="act-menu__close">
        <Button label={t('notice.close')} icon={X} onPress={onClose} />
      </div>
      {icons.length === 0 && <ActionMenuTitle text={title} onBack={open === null ? null : back} />}
      {subject.of === 'link' && open === null && <NetworkLinkStatus link={subject} />}
      <Menu key={`${subjectKey} ${act}`} label={title} onLayout={onLayout}>
        <ActionMenuItems
          title={title}
          offers={all}
          icons={icons}
          open={open}
          onOpen={(offer) =>
            openActionMenu(app.stores.acts, subject, usedKeyboard.current, offer.act.id)
          }
          onSelect={choose}
        />
      </Menu>
    </div>
  );
}
