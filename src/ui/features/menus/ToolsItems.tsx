/** The items of the Tools menu. */
import { BookPlus, ClipboardCheck, NotebookText, Unplug } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { MenuSection } from '../../components/Menu';
import { useApp } from '../../state/context/appContext';
import { openActionMenu } from '../../state/stores/actionMenuStore';
import { ActionItem, Item } from './pageMenuItems';

export function ToolsItems(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const isChoosing = useStore(stores.view, ({ panel }) => panel === 'choosing');
  const isHeld = session.world.holding.length > 0;
  return (
    <>
      <MenuSection label={t('menus.analyze')}>
        <ActionItem action="compare" />
        <ActionItem action="many" />
        <ActionItem action="stops" />
        <ActionItem action="export" />
      </MenuSection>
      <MenuSection label={t('menus.faults')}>
        <ActionItem action="knife" />
        <ActionItem action="network" />
        <Item
          label={t('menus.allLinks')}
          icon={Unplug}
          onAction={() => openActionMenu(stores.acts, { of: 'network' }, true)}
        />
        <ActionItem
          action="hold"
          {...(isHeld && { label: t(isChoosing ? 'choosing.leave' : 'choosing.show') })}
        />
        <ActionItem action="done" />
      </MenuSection>
      <MenuSection label={t('menus.teach')}>
        <ActionItem action="present" />
        <ActionItem action="notes" icon={NotebookText} />
        <ActionItem action="write" />
        <ActionItem action="addToLesson" icon={BookPlus} />
        <ActionItem action="answers" icon={ClipboardCheck} />
      </MenuSection>
    </>
  );
}
