/** The building blocks of the page's menus. Every item closes the menu before it runs. */
import type { ReactNode } from 'react';
import { createContext, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { MenuChoicesProps, MenuItemProps } from '../../components/Menu';
import { MenuChoices, MenuItem } from '../../components/Menu';
import type { PageActionId } from '../../state/actions/pageActions';
import { getActionShortcut, getPageAction, isActionOffered } from '../../state/actions/pageActions';
import { useApp, useSessionTick } from '../../state/context/appContext';

/** Closes the open menu and then runs an action. */
export type CloseMenuAndRun = (action: () => void) => void;

export const CloseMenuAndRunContext = createContext<CloseMenuAndRun>((action) => action());

export function PageMenuItem({ onAction, ...item }: MenuItemProps): ReactNode {
  const run = use(CloseMenuAndRunContext);
  return <MenuItem {...item} onAction={() => run(onAction)} />;
}

export function PageMenuChoices<Id extends string>(props: MenuChoicesProps<Id>): ReactNode {
  const run = use(CloseMenuAndRunContext);
  return <MenuChoices {...props} onSelect={(id) => run(() => props.onSelect(id))} />;
}

interface ActionItemProps extends Partial<MenuItemProps> {
  readonly action: PageActionId;
}

/** A menu item for a page action. Props passed explicitly override the action's defaults. */
export function PageActionMenuItem({ action, ...overrides }: ActionItemProps): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  useSessionTick();
  const { icon, blocked, go } = getPageAction(action);
  if (!isActionOffered(app, action)) return null;
  const reason = blocked?.(app) ?? null;
  return (
    <PageMenuItem
      label={t(`button.${action}`)}
      {...(icon !== undefined && { icon })}
      shortcut={getActionShortcut(action).shown}
      disabledReason={reason === null ? null : t(reason)}
      onAction={() => go(app, '')}
      {...overrides}
    />
  );
}
