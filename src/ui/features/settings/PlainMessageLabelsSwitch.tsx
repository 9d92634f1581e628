/** The setting that replaces real message names in the cluster view with plain labels. It applies at once. */
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { pageStore } from '../../state/stores/globalUiStore';
import { Checkbox } from '../../components/forms/Checkbox';

export function PlainMessageLabelsSwitch(): ReactNode {
  const { t } = useTranslation();
  const isOn = useStore(pageStore, ({ plainLabels }) => plainLabels);
  return (
    <Checkbox
      label={t('messages.plainLabels')}
      checked={isOn}
      onChange={(plainLabels) => pageStore.setState({ plainLabels })}
    />
  );
}
