/** Puts the fields of a question's message beside the state of the node that gets it. */
import type { TFunction } from 'i18next';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getAlgorithmI18nNamespace } from '../../../i18n/initTranslations';
import { formatNode } from '../../../lib/nodeNames';
import { useApp } from '../../state/context/appContext';
import type { Question } from './questions';

const MAX_LISTED_NODES = 8;

function formatValue(t: TFunction, value: unknown): string {
  if (value === null) return t('quizMe.none');
  if (typeof value === 'boolean') return t(value ? 'quizMe.yes' : 'quizMe.no');
  if (!Array.isArray(value)) return String(value ?? '');
  const { length } = value;
  return length > MAX_LISTED_NODES
    ? t('quizMe.nodes', { length })
    : value.join(', ') || t('quizMe.none');
}

export function FactTable({ question }: { readonly question: Question }): ReactNode {
  const { t } = useTranslation();
  const { algorithm, world } = useApp().session;
  const { node, trigger, facts } = question;
  const { from } = question.step;
  // Read once, because another run can open just before the question closes.
  const [role] = useState(() => algorithm.presentation.roles[world.node(node).role]);
  return (
    <table className="quiz__facts">
      <thead>
        <tr>
          <td />
          {from !== null && (
            <th scope="col" className="quiz__message">
              <span translate="no">{trigger}</span> <small>{t('quizMe.from', { from })}</small>
            </th>
          )}
          <th scope="col" className="quiz__node">
            {formatNode(node, 'Node')}{' '}
            <small>{role && t(role.word, { ns: getAlgorithmI18nNamespace(algorithm) })}</small>
          </th>
        </tr>
      </thead>
      <tbody>
        {facts.map((fact) => (
          <tr key={fact.label}>
            <th scope="row">{fact.label}</th>
            {from !== null && <td className="quiz__message">{formatValue(t, fact.message)}</td>}
            <td className="quiz__node">{formatValue(t, fact.node)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
