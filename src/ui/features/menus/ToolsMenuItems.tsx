/** The items of the Tools menu. */
import {
  BookPlus,
  Bug,
  ClipboardCheck,
  FilePenLine,
  Hammer,
  Code,
  Dumbbell,
  ListOrdered,
  NotebookText,
  PencilLine,
  Printer,
  SquareLibrary,
  Unplug,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { MenuSection } from '../../components/Menu';
import { useApp } from '../../state/context/appContext';
import { openActionMenu } from '../../state/stores/actionMenuStore';
import { PageActionMenuItem, PageMenuItem } from './pageMenuItems';

export function ToolsMenuItems(): ReactNode {
  const { t } = useTranslation();
  const { session, stores } = useApp();
  const isChoosing = useStore(stores.view, ({ panel }) => panel === 'choosing');
  const isHeld = session.world.holding.length > 0;
  return (
    <>
      <MenuSection label={t('menus.analyze')}>
        <PageActionMenuItem action="exercise" icon={PencilLine} />
        <PageActionMenuItem action="practice" icon={Dumbbell} />
        <PageActionMenuItem action="program" icon={Code} />
        <PageActionMenuItem action="compare" />
        <PageActionMenuItem action="batch" />
        <PageActionMenuItem action="breakIt" icon={Hammer} />
        <PageActionMenuItem action="whatIf" icon={Bug} description={t('menus.whatIfHint')} />
        <PageActionMenuItem action="stops" />
        <PageActionMenuItem action="export" />
      </MenuSection>
      <MenuSection label={t('menus.faults')}>
        <PageActionMenuItem action="knife" />
        <PageActionMenuItem action="network" />
        <PageMenuItem
          label={t('menus.allLinks')}
          icon={Unplug}
          onAction={() => openActionMenu(stores.acts, { of: 'network' }, true)}
        />
        <PageActionMenuItem
          action="hold"
          {...(isHeld && { label: t(isChoosing ? 'choosing.leave' : 'choosing.show') })}
        />
        <PageActionMenuItem action="done" />
      </MenuSection>
      <MenuSection label={t('menus.teach')}>
        <PageActionMenuItem action="solution" icon={ListOrdered} />
        <PageActionMenuItem action="present" />
        <PageActionMenuItem action="notes" icon={NotebookText} />
        <PageActionMenuItem action="write" />
        <PageActionMenuItem action="addToLesson" icon={BookPlus} />
        <PageActionMenuItem action="homework" icon={FilePenLine} />
        <PageActionMenuItem action="worksheet" icon={Printer} />
        <PageActionMenuItem action="quiz" icon={SquareLibrary} />
        <PageActionMenuItem action="answers" icon={ClipboardCheck} />
      </MenuSection>
    </>
  );
}
