/** Labels for actions, their choices and their targets. */
import type { TFunction } from 'i18next';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { RunView } from '../../../session/types';
import type { ActionTarget } from '../../state/stores/actionMenuStore';
import { useApp } from '../../state/context/appContext';
import type { AnyMenuAction, TranslatableText } from '../../state/actions/menuActionTypes';
import { faultActionTexts } from '../../../i18n/en/faultActions';
import { registerUiTranslations, getAlgorithmI18nNamespace } from '../../../i18n/initTranslations';

registerUiTranslations(faultActionTexts);

export interface ActionLabels {
  readonly action: (act: AnyMenuAction) => string;
  readonly choice: (words: TranslatableText) => string;
  readonly subject: (subject: ActionTarget) => string;
}

/**
 * Creates the label formatters. A value that starts with `@` is a translation key in the
 * algorithm's texts.
 */
function createActionLabels(t: TFunction, session: RunView): ActionLabels {
  const resolveValues = ({
    values = {},
  }: TranslatableText): { readonly [name: string]: string | number } =>
    Object.fromEntries(
      Object.entries(values).map(([name, value]) => [
        name,
        typeof value === 'string' && value.startsWith('@')
          ? t(value.slice(1), { ns: getAlgorithmI18nNamespace(session.algorithm) })
          : value,
      ]),
    );
  return {
    action: ({ labelKey }) => t(labelKey),
    choice: (words) => t(words.key, resolveValues(words)),
    subject: (subject) => {
      switch (subject.of) {
        case 'node':
          return t(`subject.${subject.role ?? 'node'}`, { node: subject.node });
        case 'link':
          return t('subject.link', { from: subject.from, to: subject.to });
        case 'message': {
          const { trace } = session;
          if (subject.sent >= trace.sends) return '';
          const { type, from, to } = trace.sent(subject.sent);
          return t('subject.message', { type, from, to });
        }
        case 'network':
          return t('subject.network');
      }
    },
  };
}

export function useActionLabels(): ActionLabels {
  const { t } = useTranslation();
  const { session } = useApp();
  return useMemo(() => createActionLabels(t, session), [t, session]);
}
