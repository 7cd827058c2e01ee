# `docker compose up` serves the sample workshop, and `docker compose exec sawt sawt keys` prints its link.
# For a public server, use server/service/compose.yaml.
# After the sources change, run `docker compose up --build`. A policy that always builds would need the internet at every start.
services:
  sawt:
    build: .
    command: [serve, --sample]
    environment:
      # The address in links and QR codes. For phones, enter this computer's network address here or on the start page.
      SAWT_PUBLIC_URL: ${SAWT_PUBLIC_URL:-http://localhost:8080}
      TZ: ${TZ:-UTC}
    ports: ['8080:8080']
    volumes: [data:/data]
    read_only: true
    cap_drop: [ALL]

volumes:
  data:
