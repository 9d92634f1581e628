/** The setting that replaces real message names in the cluster view with plain labels. It applies at once. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/globalUiStore';

export function PlainMessageLabelsSwitch(): ReactNode {
  const { t } = useTranslation();
  const isOn = useStore(pageStore, ({ plainLabels }) => plainLabels);
  return (
    <label className="keys__switch">
      <input
        type="checkbox"
        checked={isOn}
        onChange={(event) => pageStore.setState({ plainLabels: event.target.checked })}
      />
      {t('messages.plainLabels')}
    </label>
  );
}
