# Each target first installs what it needs (scripts/setup.sh).
.PHONY: help demo test test-full check test-all test-races test-readers test-spark test-install screenshots serve build
.PHONY: package image generate format lint bench bench-audio bench-export bench-faults bench-learning bench-limits bench-measures
.PHONY: bench-daily bench-move bench-pages bench-ratios bench-rules bench-scale bench-server bench-spark bench-whisper chaos docs

SWIFT_PATHS = Package.swift Sources Tests examples/swift/Package.swift examples/swift/Sources

help: ## List the targets
	@sed -n 's/^\([a-z-]*\):.*## /make \1  /p' $(MAKEFILE_LIST) | awk '{printf "%-18s", $$1 " " $$2; $$1 = $$2 = ""; print}'

demo: ## A first report; from recordings to a training run on real speech; then a server to try (DEMO_EXIT=1: none)
	@scripts/demo.sh

test: ## The lint, and all tests that are not marked slow
	@scripts/test.sh --quick

test-full: ## The same with the slow tests, except for those that only a release needs
	@scripts/test.sh

check: ## Build and test one area, a folder in Tests/Python and Tests/Swift, as in: make check AREA=measures
	@scripts/test.sh "$(AREA)"

test-all: ## All that can be tested, which takes hours; or some parts, as in: make test-all PART=pages
	@scripts/test-all.sh $(PART)

test-races: ## The browser tests with a pause after each step, and again with delayed requests
	@status=0; for slowed in $(or $(SLOWED),test requests); do \
	    QUORUM_TEST_SLOWED=$$slowed scripts/pytest.sh --numprocesses 5 --dist loadfile Tests/Python || status=1; \
	done; exit $$status

test-readers: ## Exports with readers that need their own environments, 50 crashes, and the training examples
	@scripts/setup.sh
	@scripts/build.sh debug
	@.venv/bin/python -m pytest -q Tests/Readers

test-spark: ## quorum_data.spark on two local executors: PySpark 4, Spark Connect and PySpark 3.5
	@scripts/setup.sh spark
	@scripts/build.sh debug
	@for name in $(or $(SPARK),spark spark3); do .venv/readers/$$name/bin/python -m pytest -q Tests/Spark || exit; done

screenshots: ## Every page for each role, wide and narrow, light and dark, in three languages, in .build/screenshots; and the tutorials
	@scripts/setup.sh
	@scripts/build.sh debug
	@QUORUM_TEST_ALL=1 QUORUM_SCREENSHOTS=.build/screenshots .venv/bin/python -m pytest -q \
	    Tests/Python/pages/test_every_page.py
	@QUORUM_SCREENSHOTS=1 .venv/bin/python -m pytest -q Tests/Python/pages/test_tutorials.py

docs: ## The manual as a site with search, in .build/site
	@scripts/setup.sh build
	@scripts/install-python.sh docs
	@scripts/build.sh debug
	@NO_MKDOCS_2_WARNING=1 .venv/bin/mkdocs build
	@echo "Open .build/site/index.html"

serve: build ## The server on http://127.0.0.1:8080, data in quorum-data/
	@.build/release/quorum serve --data quorum-data

bench: ## Speed and memory: chunking, labeling, measures, consensus, and the server's start
	@scripts/setup.sh
	@scripts/build.sh release
	@scripts/bench.sh

bench-ratios: ## CPU time against DuckDB, polars, pandera and SQLite, with targets (WORKLOADS=some, PROGRAM=another quorum)
	@scripts/setup.sh
	@.venv/bin/pip install --quiet --disable-pip-version-check --requirement Benchmarks/requirements.txt
	@$(if $(PROGRAM),,scripts/build.sh release)
	@.venv/bin/python Benchmarks/ratios.py $(if $(PROGRAM),--program "$(PROGRAM)") $(WORKLOADS)

bench-audio: ## Pauses found in an hour of speech, compared with ffmpeg, pydub, auditok, webrtcvad and silero-vad
	@scripts/setup.sh
	@.venv/bin/pip install --quiet --disable-pip-version-check --requirement Benchmarks/requirements.txt
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/pauses.py

bench-whisper: ## Captions of whisper-tiny before and after training, compared with faster-whisper; music and noise
	@scripts/setup.sh
	@Tests/Readers/install.sh faster-whisper
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/own_model.py "$$(mktemp -d)" --peer .venv/readers/faster-whisper

bench-export: ## Features, tar and Parquet, compared with transformers, webdataset and datasets; memory (EXPORT_GB=20)
	@scripts/setup.sh
	@.venv/bin/pip install --quiet --disable-pip-version-check --requirement Benchmarks/requirements.txt
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/export.py --memory-gb $(or $(EXPORT_GB),20)

bench-rules: ## The rows that rules flag, compared with pandera's, and baselines on changed and fresh samples of public datasets
	@scripts/setup.sh
	@.venv/bin/pip install --quiet --disable-pip-version-check --requirement Benchmarks/requirements.txt
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/rules.py
	@.venv/bin/python Benchmarks/baselines.py

bench-daily: ## 60 days of public tables through a daily gate: harmless days and incidents that it stops
	@scripts/setup.sh
	@.venv/bin/pip install --quiet --disable-pip-version-check --requirement Benchmarks/requirements.txt
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/daily_gate.py

bench-faults: ## Faults planted in public datasets that `quorum measure` names, and its alarms on the sound ones
	@scripts/setup.sh
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/faults.py

bench-learning: ## The answers that active learning and an error budget save on Banking77, and how often the budget fails
	@scripts/setup.sh
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/active_learning.py
	@.venv/bin/python Benchmarks/error_budget.py

bench-limits: ## How long /healthz and another project's answer take while each call gets its largest input
	@scripts/setup.sh
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/limits.py

bench-measures: ## Near duplicates, words and a profile, compared with rensa, datasketch, text-dedup, polars and ydata-profiling
	@scripts/setup.sh
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/measure_peers.py
	@.venv/bin/python Benchmarks/rewordings.py
	@.venv/bin/python Benchmarks/pictures.py $(if $(PHOTOGRAPHS),--photographs $(PHOTOGRAPHS))
	@.venv/bin/python Benchmarks/label_errors.py

bench-move: ## Time and memory to move a million tasks from SQLite to PostgreSQL, compared with pg_dump and psql (TASKS=1000000)
	@scripts/setup.sh
	@scripts/build.sh release
	@bash -c ". scripts/postgres.sh; start_postgres; trap stop_postgres EXIT; \
	    .venv/bin/python Benchmarks/database_move.py --tasks $(or $(TASKS),1000000) --database \"\$$QUORUM_TEST_POSTGRES\""

bench-pages: ## Load times of every page and of the task searches, in a project of a million tasks (TASKS=1000000)
	@scripts/setup.sh
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/pages.py --tasks $(or $(TASKS),1000000)
	@.venv/bin/python Benchmarks/search.py --tasks $(or $(TASKS),1000000)

bench-scale: ## The search for leaks by size, the default report on four shapes of data, and 10 GB in a 4 GB container
	@scripts/setup.sh
	@.venv/bin/pip install --quiet --disable-pip-version-check --requirement Benchmarks/requirements.txt
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/leak_search.py
	@.venv/bin/python Benchmarks/scale.py shapes
	@.venv/bin/python Benchmarks/scale.py container

bench-server: ## Label cycles per second with 1 to 256 clients, 10,000 and 1,000,000 tasks; LABEL_STUDIO=1 compares
	@scripts/setup.sh
	@scripts/build.sh release
	@.venv/bin/python Benchmarks/labeling.py --tasks 10000 1000000 --clients 1 8 32 256 \
	    --dispatches $(or $(DISPATCHES),100000) $(if $(LABEL_STUDIO),--label-studio)

bench-spark: ## quorum_data.spark on two local executors, compared with the plain command; ten times the data
	@scripts/setup.sh spark
	@scripts/build.sh release
	@.venv/readers/spark/bin/python Benchmarks/spark.py

chaos: ## Two servers and two workers on one PostgreSQL and one S3, one killed every few seconds (CHAOS_SECONDS=300)
	@scripts/setup.sh
	@scripts/build.sh release
	@bash -c ". scripts/postgres.sh; start_postgres; trap stop_postgres EXIT; \
	    .venv/bin/python Benchmarks/chaos.py $(or $(CHAOS_SECONDS),300) --database \"\$$QUORUM_TEST_POSTGRES\""

build: ## The program: .build/release/quorum
	@scripts/setup.sh build
	@scripts/build.sh release

package: ## The self-contained wheel, in dist/
	@scripts/setup.sh build
	@packaging/build-wheel.sh

test-install: package ## The wheel on bare Debian 12 and 13, pip install from git, and the Swift libraries (needs root)
	@Tests/Install/run.sh

image: ## The container image "quorum", with docker, podman or buildah
	@for tool in docker podman buildah; do \
	    if $$tool info > /dev/null 2>&1; then BUILDAH_FORMAT=docker exec $$tool build --tag quorum .; fi; done; \
	    echo "error: docker (with its service), podman or buildah is needed; install one" >&2; exit 1

generate: ## Regenerate the Python client, the API reference, the checks' texts, the lists of extensions and stored files, and docs/schema.sql
	@scripts/setup.sh
	@scripts/build.sh debug --build-tests
	@QUORUM_UPDATE_SCHEMA=1 scripts/swift-test.sh --filter SchemaTests
	@.venv/bin/python scripts/generate_api
	@.venv/bin/python scripts/generate_checks.py .build/debug/quorum
	@.venv/bin/python scripts/generate_formats.py .build/debug/quorum
	@.venv/bin/python scripts/generate_files.py .build/debug/quorum

format: ## Format the Swift sources
	@scripts/setup.sh build
	@swift format --in-place --recursive --parallel --configuration .swift-format $(SWIFT_PATHS)

lint: ## Lint Swift, Python, shell and JavaScript, and type-check Python and new JavaScript
	@scripts/setup.sh
	@swift format lint --strict --recursive --parallel --configuration .swift-format $(SWIFT_PATHS)
	@.venv/bin/ruff check --quiet
	@.venv/bin/shellcheck --external-sources $$(find Benchmarks Tests clients deploy examples packaging scripts -name '*.sh') .ci/run
	@.venv/bin/python scripts/lint_repository
	@.venv/bin/oxlint --format unix static/js
	@scripts/check-page-types.sh
	@.venv/bin/mypy --no-error-summary Benchmarks
	@.venv/bin/mypy --no-error-summary clients/python/quorum_client clients/python/quorum_data scripts/demo scripts/*.py
	@.venv/bin/mypy --no-error-summary scripts/generate_api
	@.venv/bin/mypy --no-error-summary scripts/lint_repository
	@.venv/bin/mypy --no-error-summary packaging examples/*.py examples/models examples/training Sources/Models/ModelRuntime \
		Sources/Models/VectorSources Sources/Models/ModelClient/Whisper/transcribe.py
