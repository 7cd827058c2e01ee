const QUIET_ZONE = 4;

/**
 * Dark on white in every theme, because cameras expect that.
 * @param {{qr: import('../../shared/wire.js').Qr, label: string}} props `label`: what scanning it does
 */
export function QrCode({ qr: { size, path }, label }) {
  const side = size + 2 * QUIET_ZONE;
  return (
    <svg class="qr" viewBox={`0 0 ${side} ${side}`} role="img" aria-label={label} shape-rendering="crispEdges">
      <rect width={side} height={side} fill="#fff" />
      <path d={path} transform={`translate(${QUIET_ZONE} ${QUIET_ZONE})`} fill="#000" />
    </svg>
  );
}
