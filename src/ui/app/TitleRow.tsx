/**
 * The page header: algorithm, node count, seed and the main actions. On narrow screens, everything
 * but the algorithm moves into the More dialog.
 */
import { Ellipsis } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../state/stores/pageStore';
import { useApp } from '../state/context/app';
import { isWritten } from '../state/stores/lessonStore';
import { ActButton } from '../features/actions/ActButton';
import { OpenName } from './OpenName';
import { Press } from '../components/Press';
import {
  AlgorithmPicker,
  NodesPicker,
  SeedField,
  ThemeToggle,
  openDialog,
} from '../features/settings/RunPickers';

export function TitleRow(): ReactNode {
  const { t } = useTranslation();
  const dialog = useStore(pageStore, (state) => state.dialog);
  return (
    <header className="title-row">
      <OpenName />
      <AlgorithmPicker />
      <div className="title-row__wide">
        <NodesPicker />
        <SeedField />
        <ActButton act="setup" iconSize={18} expanded={dialog === 'setup'} />
      </div>
      <span className="title-row__gap" />
      <Ways />
      <div className="title-row__narrow">
        <Press
          label={t('title.more')}
          word={t('word.more')}
          icon={Ellipsis}
          expanded={dialog === 'more'}
          onPress={() => openDialog('more')}
        />
      </div>
    </header>
  );
}

function Ways(): ReactNode {
  const { stores } = useApp();
  const dialog = useStore(pageStore, (state) => state.dialog);
  const writing = useStore(stores.lesson, isWritten);
  return (
    <div className="title-row__wide">
      <ActButton act="scenarios" named iconSize={18} expanded={dialog === 'scenarios'} />
      <ActButton
        act="share"
        named
        className="button--told"
        iconSize={18}
        expanded={dialog === 'share'}
      />
      <ActButton
        act="compare"
        named
        className="button--told"
        iconSize={18}
        expanded={dialog === 'compare'}
      />
      <ActButton act="present" named className="button--told" iconSize={18} />
      <ActButton act="write" iconSize={18} expanded={writing} />
      <ThemeToggle />
      <ActButton act="palette" iconSize={18} expanded={dialog === 'palette'} />
      <ActButton act="keys" className="title-row__keys" expanded={dialog === 'keys'} />
    </div>
  );
}
