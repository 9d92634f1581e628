/** The fill of the leader bar where leaders change too quickly to be drawn one by one. */
import type { ReactNode } from 'react';

export function LeaderBarPatterns(): ReactNode {
  return (
    <defs>
      <pattern id="strip-pattern-crowd" width="3" height="3" patternUnits="userSpaceOnUse">
        <line className="strip__crowding" x1="1.5" y1="0" x2="1.5" y2="3" />
      </pattern>
    </defs>
  );
}
