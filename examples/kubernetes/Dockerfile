# Build from the repository root: docker build -f examples/kubernetes/Dockerfile .
FROM node:24-slim AS build
WORKDIR /conclave
COPY . .
RUN npm ci && npm pack

FROM node:24-slim
COPY --from=build /conclave/conclave-*.tgz /tmp/
RUN npm install --global /tmp/conclave-*.tgz
ENTRYPOINT ["conclave"]
