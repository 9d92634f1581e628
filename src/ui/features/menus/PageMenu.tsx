/** An open Tools, More or Speed menu. */
import type { ReactNode, RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import { menuTexts } from '../../../i18n/en/menus';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { MenuPopover } from '../../components/Menu';
import { MoreItems } from './MoreItems';
import type { RunAction } from './pageMenuItems';
import { RunActionContext } from './pageMenuItems';
import { SpeedItems } from './SpeedItems';
import { ToolsItems } from './ToolsItems';

registerUiTranslations(menuTexts);

const MENUS = {
  tools: { labelKey: 'tools.group', Items: ToolsItems },
  more: { labelKey: 'title.more', Items: MoreItems },
  speed: { labelKey: 'pace.group', Items: SpeedItems },
};

export type PageMenuId = keyof typeof MENUS;

interface PageMenuProps {
  readonly menu: PageMenuId;
  readonly triggerRef: RefObject<Element | null>;
  readonly onClose: () => void;
  readonly onRun: RunAction;
}

export function PageMenu({ menu, triggerRef, onClose, onRun }: PageMenuProps): ReactNode {
  const { t } = useTranslation();
  const { labelKey, Items } = MENUS[menu];
  return (
    <RunActionContext value={onRun}>
      <MenuPopover label={t(labelKey)} triggerRef={triggerRef} onClose={onClose}>
        <Items />
      </MenuPopover>
    </RunActionContext>
  );
}
