/** A short status or value. Its text must say what its color says. */
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import './chip.css';

interface ChipProps {
  readonly tone?: 'plain' | 'good' | 'bad' | 'highlight';
  readonly icon?: LucideIcon;
  readonly children: ReactNode;
}

export function Chip({ tone = 'plain', icon: Icon, children }: ChipProps): ReactNode {
  return (
    <span className="status-chip" data-tone={tone}>
      {Icon !== undefined && <Icon size={14} aria-hidden />}
      {children}
    </span>
  );
}
