# Sawt behind Caddy, with automatic HTTPS. Keep the Caddyfile beside this file; see docs/deployment.md.
services:
  sawt:
    image: ${SAWT_IMAGE:?set SAWT_IMAGE to the name of the loaded image}
    read_only: true
    cap_drop: [all]
    restart: unless-stopped
    environment:
      SAWT_PUBLIC_URL: https://${SAWT_DOMAIN:?set SAWT_DOMAIN to the server's domain}
      TZ: ${TZ:-UTC}
    volumes:
      - sawt-data:/data
  caddy:
    image: caddy:2
    restart: unless-stopped
    ports: ["80:80", "443:443"]
    environment:
      SAWT_DOMAIN: ${SAWT_DOMAIN}
      SAWT_UPSTREAM: sawt:8080
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy-data:/data

volumes:
  sawt-data:
  caddy-data:
