/** An open menu of the top bar or of Simulate. */
import type { ReactNode, RefObject } from 'react';
import { useTranslation } from 'react-i18next';
import { menuTexts } from '../../../i18n/en/menus';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { MenuPopover } from '../../components/Menu';
import { AlgorithmMenuItems } from './AlgorithmMenuItems';
import { HelpMenuItems, MoreMenuItems, ViewMenuItems } from './MoreMenuItems';
import { NodeIdsForm } from './NodeIdsForm';
import { AnalyzeMenuItems, FaultMenuItems, NodeCountMenuItems } from './RunMenuItems';
import type { CloseMenuAndRun } from './pageMenuItems';
import { CloseMenuAndRunContext } from './pageMenuItems';
import { SpeedMenuItems } from './SpeedMenuItems';
import { WriteMenuItems } from './WriteMenuItems';

registerUiTranslations(menuTexts);

const MENUS = {
  algorithms: { labelKey: 'title.algorithm', Items: AlgorithmMenuItems },
  nodes: { labelKey: 'title.nodes', Items: NodeCountMenuItems },
  analyze: { labelKey: 'title.analyze', Items: AnalyzeMenuItems },
  faults: { labelKey: 'faults.more', Items: FaultMenuItems },
  write: { labelKey: 'write.send', Items: WriteMenuItems },
  help: { labelKey: 'title.help', Items: HelpMenuItems },
  view: { labelKey: 'title.view', Items: ViewMenuItems },
  more: { labelKey: 'title.more', Items: MoreMenuItems },
  speed: { labelKey: 'pace.group', Items: SpeedMenuItems },
};

export type PageMenuId = keyof typeof MENUS;

interface PageMenuProps {
  readonly menu: PageMenuId;
  readonly triggerRef: RefObject<Element | null>;
  readonly onClose: () => void;
  readonly onRun: CloseMenuAndRun;
}

export function PageMenu({ menu, triggerRef, onClose, onRun }: PageMenuProps): ReactNode {
  const { t } = useTranslation();
  const { labelKey, Items } = MENUS[menu];
  return (
    <CloseMenuAndRunContext value={onRun}>
      <MenuPopover
        className={`menu--${menu}`}
        label={t(labelKey)}
        triggerRef={triggerRef}
        onClose={onClose}
        footer={menu === 'nodes' && <NodeIdsForm />}
      >
        <Items />
      </MenuPopover>
    </CloseMenuAndRunContext>
  );
}
