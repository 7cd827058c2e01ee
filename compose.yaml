# `docker compose up` serves the sample workshop and prints its link. For a public server, use server/service/compose.yaml.
services:
  sawt:
    build: .
    command: [serve, --sample]
    environment:
      # The address in links and QR codes. For phones, set it to this computer's address on their network.
      SAWT_PUBLIC_URL: ${SAWT_PUBLIC_URL:-http://localhost:8080}
      SAWT_NO_KEYS: 'false'
      TZ: ${TZ:-UTC}
    ports: ['8080:8080']
    volumes: [data:/data]
    read_only: true
    cap_drop: [ALL]

volumes:
  data:
